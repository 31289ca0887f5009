package ha.cli.command.volume;

import ha.api.Endpoints;
import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Shows the managed volumes, and the DRBD volumes that were created manually. */
final class VolumeView {
  private VolumeView() {}

  /**
   * One volume, also as JSON.
   *
   * @param managed absent if the volume was created manually
   * @param replicas those that are running or may be running
   * @param job the job that is working on it
   */
  record VolumeStatus(
      ResourceId name, Optional<ManagedVolume> managed, List<Replica> replicas, Optional<Job> job) {
    private String nodes(Predicate<Replica> test) {
      return Phrases.list(set().nodes(test));
    }

    private ReplicaSet set() {
      return new ReplicaSet(replicas);
    }

    private boolean isDisconnected() {
      return replicas.stream()
          .flatMap(replica -> replica.peers().stream())
          .anyMatch(peer -> !peer.isConnected());
    }

    private String primary() {
      return !set().unknown().isEmpty() && replicas.stream().noneMatch(Replica::isPrimary)
          ? "unknown"
          : nodes(Replica::isPrimary);
    }

    Line state() {
      Optional<Replica.Resync> resync = set().resync();
      Optional<Replica> diskless =
          replicas.stream().filter(replica -> replica.anyDiskIs("Diskless")).findFirst();
      if (managed.filter(ManagedVolume::isOldReplica).isPresent()) {
        return Line.of(Tone.WARNING, "old replica on " + managed.get().nodes().getFirst());
      } else if (managed.filter(volume -> !volume.complete()).isPresent()) {
        boolean creating =
            job.filter(running ->
                    running.plan().kind() == JobKind.CREATE
                        || running.plan().vm().isPresent()
                        || running.plan().steps().stream()
                            .anyMatch(step ->
                                step.action() == JobAction.UNCONFIGURE
                                    || step.action() == JobAction.CREATE_FILE))
                .isPresent();
        return Line.of(Tone.WARNING, creating ? "being created" : "incomplete");
      } else if (managed.filter(ManagedVolume::hasFiles).isPresent()) {
        return Line.of("files on " + managed.get().provider());
      } else if (replicas.isEmpty()) {
        return Line.of("stopped");
      } else if (replicas.stream().anyMatch(Replica::isFrozen)) {
        return Line.of(Tone.BAD, "writes frozen" + (isDisconnected() ? ", not connected" : ""));
      } else if (replicas.stream().anyMatch(Replica::hasHangingDisk)) {
        return Line.of(Tone.BAD, "disk hangs on " + nodes(Replica::hasHangingDisk));
      } else if (set().splitBrain().isPresent()) {
        return Line.of(Tone.BAD, "split brain");
      } else if (diskless.isPresent()) {
        return Line.of(Tone.BAD, "no disk on " + diskless.get().node());
      } else if (resync.isPresent()) {
        return Line.of(Tone.WARNING, resync.get().text());
      } else if (!set().unknown().isEmpty()) {
        return Line.of(
            Tone.WARNING,
            (isDisconnected() ? "not connected, " : "")
                + "unknown on "
                + Phrases.list(set().unknown()));
      } else if (managed.filter(ManagedVolume::isSingle).isPresent()
          && replicas.stream().noneMatch(Replica::marked)) {
        return Line.of(Tone.WARNING, "only one replica");
      } else if (replicas.stream().anyMatch(Replica::marked)) {
        return Line.of(Tone.WARNING, "not replicated, marked on " + nodes(Replica::marked));
      } else if (!set().isRedundant()) {
        return Line.of(Tone.WARNING, "not replicated");
      }
      boolean differ =
          managed
              .flatMap(volume -> volume.verify().last())
              .filter(result -> result.differentBytes() > 0)
              .isPresent();
      return differ ? Line.of(Tone.BAD, "replicas differ") : Line.of(Tone.GOOD, "in sync");
    }
  }

  static List<VolumeStatus> all(Session session) {
    List<ManagedVolume> managed = session.ask(Endpoints.MANAGED_VOLUMES).volumes();
    List<Job> jobs = session.ask(Endpoints.JOBS).jobs();
    SortedMap<String, List<Replica>> replicas = Replica.all(session.ask(Endpoints.ATTRIBUTES));
    SortedSet<ResourceId> names = new TreeSet<>(managed.stream().map(ManagedVolume::name).toList());
    replicas.keySet().forEach(name -> names.add(new ResourceId(name)));
    return names.stream()
        .map(name ->
            new VolumeStatus(
                name,
                managed.stream().filter(volume -> volume.name().equals(name)).findFirst(),
                replicas.getOrDefault(name.value(), List.of()),
                jobs.stream()
                    .filter(job -> job.state().isActive() && job.plan().uses(name))
                    .findFirst()))
        .toList();
  }

  static void list(Page page, List<VolumeStatus> volumes) {
    if (volumes.isEmpty()) {
      page.remark("There are no volumes. To create one, run: hactl volume create NAME --size SIZE");
      return;
    }
    Table table =
        new Table(Table.KEEP, Table.KEEP, 1, 0, 2, Table.KEEP)
            .row(JobView.titles("volume", "size", "device", "file system", "primary", "state"));
    for (VolumeStatus volume : volumes) {
      Optional<ManagedVolume> managed = volume.managed();
      table.row(
          Line.of(Tone.STRONG, volume.name().value()),
          Line.of(
              managed
                  .map(known ->
                      Sizes.rounded(known.disks().stream().mapToLong(ManagedVolume::bytes).sum()))
                  .orElse("-")),
          Line.of(
              managed
                  .map(known ->
                      known.hasFiles()
                          ? "-"
                          : Phrases.list(
                              known.disks().stream().map(ManagedVolume::device).toList()))
                  .orElse("(manual)")),
          Line.of(managed.flatMap(ManagedVolume::fileSystem).map(VolumeView::mount).orElse("-")),
          Line.of(volume.primary()),
          volume
              .state()
              .plus(
                  volume
                      .job()
                      .map(job -> " (job " + job.id() + " is " + job.state().text() + ")")
                      .orElse("")));
    }
    table.onto(page, 0);
  }

  static void show(Page page, VolumeStatus status, Context context) {
    page.add(Line.of(Tone.STRONG, status.name() + "  ").plus(status.state()));
    status
        .managed()
        .ifPresentOrElse(
            volume -> {
              layout(page, volume);
              if (!volume.hasFiles()) {
                page.detail("verify", Line.of(verification(volume.verify(), context)));
              }
            },
            () ->
                page.remark(
                    "This volume was created manually, so 'hactl volume' does not change it."));
    status
        .job()
        .ifPresent(job ->
            page.detail(
                "job " + job.id(), Line.of(job.plan().title() + ": " + JobView.current(job))));
    if (status.managed().filter(ManagedVolume::hasFiles).isPresent()) {
      return;
    }
    page.heading("Replicas");
    SortedSet<NodeName> nodes =
        new TreeSet<>(status.managed().map(ManagedVolume::nodes).orElse(List.of()));
    status.replicas().forEach(replica -> nodes.add(replica.node()));
    Table table = Table.of(4);
    for (NodeName node : nodes) {
      Optional<Replica> replica =
          status.replicas().stream().filter(one -> one.node().equals(node)).findFirst();
      table.row(
          Line.of(Tone.STRONG, node.value()),
          Line.of(replica.map(Replica::role).orElse("stopped")),
          Line.of(replica.map(Replica::disk).orElse("")),
          Line.of(
              Tone.FAINT,
              replica
                  .flatMap(Replica::stale)
                  .map(Replica.Staleness::text)
                  .orElse(
                      Phrases.list(
                          replica.stream()
                              .flatMap(one -> one.peers().stream())
                              .map(Replica.Peer::connection)
                              .toList()))));
    }
    table.onto(page, 2);
  }

  static Page layout(Page page, ManagedVolume volume) {
    for (int number : volume.numbers()) {
      if (!volume.extraDisks().isEmpty()) {
        page.detail("disk", Line.of(Tone.STRONG, Integer.toString(number)));
      }
      diskLayout(page, volume.disk(number));
    }
    return page;
  }

  private static void diskLayout(Page page, ManagedVolume volume) {
    page.detail("size", Line.of(Sizes.rounded(volume.bytes())))
        .detail(volume.hasFiles() ? "file" : "device", Line.of(volume.device()));
    volume.fileSystem().ifPresent(fileSystem -> page.detail("mount", Line.of(mount(fileSystem))));
    for (ManagedVolume.Backing replica : volume.replicas()) {
      String disk = replica.disk().map(path -> " (" + path + ")").orElse("");
      page.detail(
          "replica",
          Line.of(
              replica.path()
                  + disk
                  + " on "
                  + replica.node()
                  + ", "
                  + replica.address()
                  + " port "
                  + volume.port()));
    }
  }

  private static String mount(VolumeFileSystem fileSystem) {
    return fileSystem.type().text() + " on " + fileSystem.directory();
  }

  private static String verification(VerifyState state, Context context) {
    String last =
        state
            .last()
            .map(result ->
                (result.differentBytes() == 0
                        ? "equal "
                        : Sizes.rounded(result.differentBytes()) + " differed ")
                    + Times.ago(result.at(), context.now()))
            .orElse("not verified yet");
    return last + state.schedule().map(schedule -> "; " + schedule(schedule, context)).orElse("");
  }

  static String schedule(VerifyState.VerifySchedule schedule, Context context) {
    Duration every = schedule.every();
    boolean wholeDays = every.equals(Duration.ofDays(every.toDays()));
    return "every "
        + (wholeDays ? every.toDays() + "d" : Durations.text(every))
        + ", next at "
        + Times.minute(schedule.next(), context.zone());
  }
}
