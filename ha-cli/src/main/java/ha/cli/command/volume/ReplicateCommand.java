package ha.cli.command.volume;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl volume replicate}. */
@Command(
    name = "replicate",
    description = {
      "Give a new, replaced or returning server its replicas, and prepare it for the VMs.",
      "The VMs keep running. Old replicas on that server are deleted after a confirmation."
    })
final class ReplicateCommand implements Callable<Integer> {
  private final Context context;
  private final List<Job> jobs = new ArrayList<>();
  private final List<JobAnswer> answers = new ArrayList<>();
  private final Map<ResourceId, ApiError> refused = new TreeMap<>();

  @Mixin private final JobOptions options = new JobOptions();
  @Mixin private final StorageOptions storage = new StorageOptions();

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "Volumes to replicate (default: all).")
  private List<ResourceId> names = new ArrayList<>();

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Node that gets the replicas. Required with more than two servers.")
  private @Nullable NodeName node;

  /** The output as JSON. */
  record ReplicationResult(List<Job> jobs, Map<ResourceId, ApiError> refused) {}

  ReplicateCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    var target = storage.target(new StorageOptions.NodePairOptions());
    List<ManagedVolume> all = new Session(context).ask(Endpoints.MANAGED_VOLUMES).volumes();

    List<ResourceId> existing =
        all.stream().filter(ManagedVolume::complete).map(ManagedVolume::name).toList();
    List<ManagedVolume> old =
        all.stream()
            .filter(ManagedVolume::isOldReplica)
            .filter(replica -> !isLeftByMove(replica, all))
            .filter(replica -> names.isEmpty() || names.contains(replica.asOnDisk().name()))
            .filter(replica -> node == null || replica.on(node).isPresent())
            .toList();
    if (!old.isEmpty() && !options.dryRun) {
      new Consent(context, options.yes)
          .ask(old.stream().map(ReplicateCommand::deletion).toList(), "Continue?");
    }
    // The job of an existing volume deletes its old replica, after it has checked the current one.
    old.stream()
        .filter(replica -> !existing.contains(replica.asOnDisk().name()))
        .forEach(replica -> start(replica.name(), new VolumeRequest.RemoveVolume(replica.name())));
    for (ResourceId name : names.isEmpty() ? existing : names) {
      start(name, new VolumeRequest.ReplicateVolume(name, Optional.ofNullable(node), target));
    }
    if (!options.dryRun && !options.noWait) {
      jobs.replaceAll(job -> new JobFollower(context).await(job, Durations.MAX, _ -> false));
    }
    if (jobs.isEmpty() && refused.size() == 1) {
      throw new CommandFailure(refused.values().iterator().next());
    }
    context.show(
        JobPreview.of(new ReplicationResult(jobs, refused), answers.toArray(JobAnswer[]::new)),
        this::summary);
    return refused.isEmpty()
            && jobs.stream().allMatch(job -> job.state().isActive() || JobView.succeeded(job))
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  /** A volume that has its replicas on two servers gets no job that would delete an old one. */
  private boolean isLeftByMove(ManagedVolume old, List<ManagedVolume> all) {
    return all.stream()
        .filter(volume -> volume.name().equals(old.asOnDisk().name()) && !volume.isSingle())
        .anyMatch(
            volume -> new Session(context).definitions().servers().containsAll(volume.nodes()));
  }

  private static String deletion(ManagedVolume old) {
    return "This permanently deletes the old replica of %s on %s."
        .formatted(old.asOnDisk().name(), old.nodes().getFirst());
  }

  /**
   * Returns when the job copies data, so that the next one sees its volume group and used space.
   */
  private void start(ResourceId name, VolumeRequest request) {
    try {
      JobAnswer answer = new JobStarter(context, options).send(request, options.dryRun);
      if (!context.json()) {
        answer.warnings().forEach(text -> context.print(context.page().add(Line.WARNING, text)));
      }
      answers.add(answer);
      Job job = answer.job().orElse(null);
      if (job == null) {
        return;
      }
      if (!options.dryRun) {
        if (!context.json()) {
          context.print(context.page().add(JobView.started(job)));
        }
        job =
            new JobFollower(context)
                .await(job, Durations.MAX, now -> now.isAt(JobAction.WAIT_UNTIL_SYNCED));
      }
      jobs.add(job);
    } catch (CommandFailure e) {
      if (e.error().kind() == ApiError.Kind.DENIED) {
        throw e;
      }
      refused.put(name, e.error());
    }
  }

  private void summary(Page page) {
    for (Job job : jobs) {
      if (options.dryRun) {
        JobView.plan(page, job.plan());
      } else if (job.state().isActive()) {
        page.add(JobView.summary(job));
      } else {
        JobView.result(page, job);
      }
    }
    refused.forEach((name, error) -> {
      page.add(Line.BAD, name + ": " + error.message());
      error.fixes().forEach(fix -> page.detail("do", Line.of(fix.text())));
    });
    if (options.dryRun) {
      page.gap().add("This was a dry run, so nothing was changed.");
    } else if (jobs.isEmpty() && refused.isEmpty()) {
      page.add(Line.GOOD, "no changes");
    }
  }
}
