package ha.cli.command.volume;

import ha.api.job.JobMessages.JobList;
import ha.cli.text.DiffView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Shell;
import ha.model.Sizes;
import ha.model.job.ExportDetail;
import ha.model.job.ImageDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.PatchDetail;
import ha.model.job.ReplacementDetail;
import ha.model.vm.HypervisorType;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Shows jobs. */
final class JobView {
  private JobView() {}

  static void list(Page page, JobList all, Instant now) {
    List<Job> jobs = all.jobs();
    if (jobs.isEmpty()) {
      page.remark("No jobs have run yet.");
      return;
    }
    Table table =
        new Table(Table.KEEP, Table.KEEP, Table.KEEP, 1, 0, Table.KEEP)
            .row(titles("id", "job", "state", "started", "by", "detail"));
    for (Job job : jobs) {
      table.row(
          Line.of(Long.toString(job.id())),
          Line.of(Tone.STRONG, job.plan().title()),
          Line.of(
              job.state().isActive()
                  ? Tone.WARNING
                  : job.failures().isEmpty() ? Tone.PLAIN : Tone.BAD,
              job.state().text()),
          Line.of(Times.ago(job.started(), now)),
          Line.of(job.author()),
          Line.of(job.state().isActive() ? current(job) : job.cause()));
    }
    table.onto(page, 0);
    jobs.forEach(job -> queued(job, all).ifPresent(page::add));
  }

  /** Names the job for which {@code job} waits. */
  static Optional<String> queued(Job job, JobList all) {
    return all.blocker(job)
        .map(other ->
            "job %d waits for job %d (%s)".formatted(job.id(), other.id(), other.plan().title())
                + (other.plan().kind() == JobPlan.JobKind.PRUNE_BACKUPS
                        && other.canceledBy().isEmpty()
                    ? ", which you can cancel with: hactl jobs cancel " + other.id()
                    : ""));
  }

  static Line[] titles(String... titles) {
    return Arrays.stream(titles).map(title -> Line.of(Tone.FAINT, title)).toArray(Line[]::new);
  }

  static void show(Page page, Job job, Instant now) {
    page.add(
        Line.of(Tone.STRONG, "Job " + job.id() + ": " + job.plan().title())
            .plus(", started " + Times.ago(job.started(), now) + " by " + job.author()));
    page.heading(isRollback(job) ? "Rollback" : "Steps");
    List<JobStep> steps = isRollback(job) ? job.plan().rollback() : job.plan().steps();
    for (int i = 0; i < steps.size(); i++) {
      Line mark =
          i < finishedSteps(job)
              ? Line.GOOD
              : i > job.position()
                  ? Line.of("  ")
                  : job.state().isActive() ? Line.of("→ ") : Line.BAD;
      page.add(Line.of("  ").plus(mark), steps.get(i).text());
    }
    page.gap();
    if (job.state().isActive()) {
      page.add(
          job.state().text()
              + ": "
              + current(job)
              + (job.cause().isEmpty() ? "" : "; " + job.cause()));
    } else {
      result(page, job);
    }
  }

  /** True if the job's position refers to its rollback. */
  static boolean isRollback(Job job) {
    boolean failedInRollback =
        job.state() == JobState.FAILED && job.position() < job.plan().pointOfNoReturn();
    return job.state() == JobState.ROLLING_BACK
        || job.state() == JobState.ROLLED_BACK
        || failedInRollback;
  }

  static int finishedSteps(Job job) {
    if (isRollback(job) && job.plan().rollback().isEmpty()) {
      return 0;
    }
    return job.position()
        + (job.state() == JobState.DONE || job.state() == JobState.ROLLED_BACK ? 1 : 0);
  }

  /** The current step, with its progress. */
  static String current(Job job) {
    String step =
        "step "
            + (job.position() + 1)
            + " of "
            + job.currentSteps().size()
            + ", "
            + job.step().map(JobStep::text).orElse("");
    return step + job.percent().map(percent -> ": " + percent + "%").orElse("");
  }

  static void plan(Page page, JobPlan plan) {
    plan.volumes()
        .forEach(volume -> VolumeView.layout(page.heading("Volume " + volume.name()), volume));
    plan.vm()
        .filter(_ -> plan.target().isPresent())
        .ifPresent(vm -> DiffView.onto(page.heading("Definition"), vm.definition().indent(2)));
    page.heading("Steps");
    for (int i = 0; i < plan.steps().size(); i++) {
      page.add(Line.of("  %2d. ".formatted(i + 1)), plan.steps().get(i).text());
    }
  }

  static boolean succeeded(Job job) {
    return job.state() == JobState.DONE && job.result().differentBytes().orElse(0L) == 0;
  }

  static void result(Page page, Job job) {
    if (!job.result().measurements().isEmpty()) {
      BenchView.onto(page, job.result().measurements());
      page.gap();
    }
    page.add(succeeded(job) ? Line.GOOD : Line.BAD, summary(job));
    if (job.state() == JobState.FAILED || job.state() == JobState.CANCELED) {
      page.detail("do", nextStep(job.plan()));
    }
  }

  static String started(Job job) {
    return "Job " + job.id() + " (" + job.plan().title() + ") has started.";
  }

  static String summary(Job job) {
    String name = "job " + job.id();
    return switch (job.state()) {
      case DONE -> done(job);
      case ROLLED_BACK -> name + " was rolled back, and its changes were undone: " + job.cause();
      case FAILED, CANCELED ->
          name + " did not finish, and its completed steps remain: " + job.cause();
      case RUNNING, ROLLING_BACK ->
          name + " continues. To follow it, run: hactl jobs wait " + job.id();
    };
  }

  /** A repeated {@code grow --size +SIZE} would add the space twice. */
  private static Line nextStep(JobPlan plan) {
    if (plan.kind() == JobPlan.JobKind.REPLACE_SERVER) {
      return Line.of(
          "repeat hactl init --replace; if the new server has already joined, run: hactl volume"
              + " replicate");
    }
    if (plan.kind() == JobPlan.JobKind.REPLICATE
        || plan.detail().isPresent()
        || plan.volumes().isEmpty()) {
      return Line.of("fix the cause, and repeat the command");
    }
    if (plan.target().isPresent()) {
      return Line.of("fix the cause; for the remaining problems, run: ")
          .plus(Tone.COMMAND, "hactl status");
    }
    ManagedVolume volume = plan.volumes().getFirst();
    if (plan.vm().isPresent()) {
      return Line.of(
              "fix the cause; if the VM was not added, create it with --volume "
                  + volume.name()
                  + " instead of the source and disk options. To check, run: ")
          .plus(Tone.COMMAND, "hactl vm list");
    } else if (plan.kind() == JobPlan.JobKind.SETUP_SSH) {
      return Line.of("fix the cause, and repeat the command");
    }
    return plan.kind() == JobPlan.JobKind.GROW
        ? Line.of("fix the cause, and run: ")
            .plus(
                Tone.COMMAND,
                "hactl volume grow "
                    + volume.name()
                    + " --size "
                    + Math.ceilDiv(volume.bytes(), 1 << 20)
                    + "M")
        : Line.of("check the volume, fix the cause, and repeat the command: ")
            .plus(Tone.COMMAND, "hactl volume list");
  }

  private static String created(PlannedVm vm) {
    return vm.start()
        ? vm.name() + " is running. To connect to it, run: hactl vm console " + vm.name()
        : vm.name() + " was created. To start it, run: hactl start " + vm.name();
  }

  private static String done(Job job) {
    List<ManagedVolume> volumes = job.plan().volumes();
    String name =
        job.plan()
            .vmName()
            .or(() -> volumes.stream().map(ManagedVolume::name).findFirst())
            .map(ResourceId::value)
            .orElse("");
    long different = job.result().differentBytes().orElse(0L);
    return switch (job.plan().kind()) {
      case CREATE -> RestoreView.origin(name, job.plan()) + ready(volumes.getFirst());
      case CREATE_SNAPSHOT, ROLL_BACK_SNAPSHOT, REMOVE_SNAPSHOT -> SnapshotView.done(job);
      case BACK_UP, PRUNE_BACKUPS -> BackupView.done(job);
      case REPAIR_BACKUPS ->
          "the repository no longer has damaged data. The cluster now makes new backups to finish"
              + " the repair; to follow that, run: hactl status";
      case ADD_IMAGE, SYNC_IMAGE, REMOVE_IMAGE -> imageDone(job);
      case RESTORE -> RestoreView.restored(name, job.plan());
      case TEST_RESTORE -> RestoreView.tested(job);
      case CHANGE_VM -> name + " was changed" + pending(job.result().pending());
      case CONVERT_VM -> name + " is now in the section 'vms' of the configuration";
      case ADOPT_VM -> name + " is now managed by the cluster";
      case RENAME_VM -> "the VM is now named " + name;
      case REMOVE_VM -> name + " was removed";
      case CREATE_VM ->
          RestoreView.origin(name, job.plan()) + created(job.plan().vm().orElseThrow());
      case SETUP_SSH ->
          "root can log in between "
              + Phrases.all(volumes.getFirst().nodes())
              + " for live migration";
      case GROW ->
          volumes.getFirst().name() + " has grown to " + Sizes.rounded(volumes.getFirst().bytes());
      case VERIFY, REPAIR, REPLACE_DISK ->
          different == 0
              ? (job.plan().kind() == JobPlan.JobKind.REPLACE_DISK
                  ? "both replicas of " + name + " are in sync again"
                  : "the replicas of " + name + " are equal")
              : "the replicas of "
                  + name
                  + " differed by "
                  + Sizes.rounded(different)
                  + "; see \"Repair differing replicas\" in docs/guides/storage/volumes.md";

      case REPLICATE -> replicated(job.plan());
      case PATCH -> patched(job.plan().detail(PatchDetail.class).orElseThrow());
      case REPLACE_SERVER ->
          ReplacementDetail.of(job).server() + " is a member, and has its replicas";
      case DRILL -> "the drill has passed; for its report, run: hactl drill --report";
      case RETURN_VMS -> "the return has finished";
      case BALANCE_VMS -> "the balancing has finished";
      case REHEARSAL -> "the rehearsal has passed";
      case EXPORT_VM -> exported(job.plan().detail(ExportDetail.class).orElseThrow());
      case REMOVE -> name + removed(job.plan());
      case BENCH -> "the benchmark is complete, and its scratch volumes were deleted";
    };
  }

  private static String replicated(JobPlan plan) {
    ManagedVolume volume = plan.volumes().getFirst();
    return volume.name()
        + " is in sync on "
        + Phrases.all(volume.nodes())
        + plan.steps().stream()
            .filter(step -> step.action() == JobAction.RETIRE_REPLICA)
            .findFirst()
            .map(step ->
                ". To delete the old replica on %s, run: hactl volume remove %s"
                    .formatted(step.nodes().getFirst(), step.volume()))
            .orElse("");
  }

  private static String pending(List<String> changes) {
    return changes.isEmpty() ? "" : ", but some changes are pending: " + String.join("; ", changes);
  }

  private static String removed(JobPlan plan) {
    boolean keepsFiles =
        plan.volumes().stream().anyMatch(ManagedVolume::hasFiles)
            && plan.steps().stream().noneMatch(step -> step.action() == JobAction.DELETE_FILES);
    return keepsFiles
        ? " was removed, but its files remain on the file system"
        : " and its data were deleted";
  }

  private static String patched(PatchDetail patch) {
    if (patch.mode() == PatchDetail.PatchMode.TEST_FENCING) {
      return "the fencing of " + Phrases.all(patch.nodes()) + " works";
    }
    return patch.mode() == PatchDetail.PatchMode.RETIRE
        ? patch.nodes().getFirst() + " has left the cluster, and is powering off"
        : "rebooted "
            + Phrases.all(patch.nodes())
            + "; the replicas are in sync, and the VMs are back on their servers";
  }

  private static String exported(ExportDetail export) {
    return "%s was exported with its name and MAC addresses. On a host outside the cluster, start it with: %s %s"
        .formatted(
            export.vm().name(),
            export.vm().hypervisor() == HypervisorType.XEN ? "xl create" : "virsh create",
            Shell.word(Path.of(export.directory(), export.definitionFile()).toString()));
  }

  private static String imageDone(Job job) {
    ImageDetail image = ImageDetail.of(job).orElseThrow();
    return image.kind() == JobPlan.JobKind.REMOVE_IMAGE
        ? image.name() + " was removed"
        : image.name()
            + " is in the library, with the SHA-256 checksum "
            + image.checksum(job.result());
  }

  private static String ready(ManagedVolume volume) {
    ResourceId name = volume.name();
    return volume
        .fileSystem()
        .map(fs ->
            name
                + " is mounted on "
                + fs.directory()
                + ". Add 'depends-on: "
                + volume.mountResource()
                + "' to the resources that use it."
                + (volume.hasClusterFileSystem()
                    ? " To store a VM there, create it with --file-system " + name + "."
                    : ""))
        .orElse(
            name
                + " is ready as "
                + volume.device()
                + ". Add 'depends-on: "
                + name
                + "' to the VM that uses it.");
  }
}
