package ha.vm.snapshot;

import ha.agents.AttributeSink;
import ha.api.StatusProblem;
import ha.host.domain.ReplacedFiles;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem.Severity;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Problems of snapshots and of half-written volumes, for the status. */
public interface SnapshotProblems {
  static List<StatusProblem> of(ClusterRecord record, Instant now) {
    List<StatusProblem> problems = new ArrayList<>();
    for (ManagedVolume volume : record.volumes()) {
      ResourceId user =
          record.vms().stream()
              .filter(vm -> vm.volumeId().equals(volume.id()))
              .map(VmRecord::name)
              .findFirst()
              .orElse(volume.name());
      if (volume.halfWritten().isPresent() && record.activeJob(volume.name()).isEmpty()) {
        problems.add(
            problem(Severity.ERROR, user, new VolumeHalfWritten(user, volume.halfWritten().get())));
      }
      for (VolumeSnapshot snapshot : volume.snapshots()) {
        List<NodeName> holders = snapshot.spec().nodes();
        if (holders.size() < volume.nodes().size()) {
          problems.add(
              problem(Severity.WARNING, user, new SnapshotLost(user, snapshot.name(), holders)));
        }
        if (!holders.isEmpty() && snapshot.created().plus(VolumeSnapshot.MAX_AGE).isBefore(now)) {
          problems.add(problem(Severity.WARNING, user, new SnapshotOld(user, snapshot.name())));
        }
      }
    }
    for (VmRecord vm : record.vms()) {
      record.attributes().values().stream()
          .filter(_ -> vm.spec().fileSystem().isPresent())
          .flatMap(values -> Stream.ofNullable(values.get(DiskFileReplaced.attribute(vm.name()))))
          .forEach(path ->
              problems.add(
                  problem(Severity.ERROR, vm.name(), new DiskFileReplaced(vm.name(), path))));
    }
    record
        .attributes()
        .forEach((node, values) ->
            values.forEach((name, paths) -> {
              if (name.startsWith(SnapshotUnknown.PREFIX)) {
                problems.add(
                    StatusProblem.of(
                        Severity.WARNING, node, new SnapshotUnknown(node, paths.lines().toList())));
              }
            }));
    return problems;
  }

  private static StatusProblem problem(Severity severity, ResourceId resource, ProblemKind kind) {
    return StatusProblem.of(severity, Optional.of(resource), Optional.empty(), kind);
  }

  record VolumeHalfWritten(ResourceId resource, String job) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "the disks of "
                  + resource
                  + " are half written, because '"
                  + job
                  + "' did not finish")
          .next("the cluster does not start anything that uses them")
          .fixes(
              Fix.advice(
                  "repeat that command, or roll back to another snapshot, or restore a backup"));
    }
  }

  record DiskFileReplaced(ResourceId vm, String path) implements ProblemKind {
    /** The node attribute with the path, which exists only on the node of an affected guest. */
    static String attribute(ResourceId vm) {
      return "#disk-file-replaced/" + vm;
    }

    @Override
    public Message message() {
      return Message.of(ReplacedFiles.describe(List.of(path)))
          .next("a restart or a failover of " + vm + " would lose its writes since then")
          .fixes(
              Fix.hactl("explain", "--code", "disk-file-replaced")
                  .after("do not stop the VM; to save its data, see"));
    }
  }

  /** {@code holders} are the nodes that still have a valid copy. */
  record SnapshotLost(ResourceId vm, String snapshot, List<NodeName> holders)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "the snapshot '%s' of %s %s"
                  .formatted(
                      snapshot,
                      vm,
                      holders.isEmpty()
                          ? "is no longer valid"
                          : "is valid only on " + Phrases.all(holders)))
          .next("the VM and its disks are not affected")
          .fixes(
              Fix.advice(
                  "a new replica gets no existing snapshot; in other cases, check the free space"
                      + " with vgs on both servers"),
              Fix.hactl("vm", "snapshot", "remove", vm, snapshot)
                  .after("if you do not need it, run"))
          .subject(snapshot);
    }
  }

  /** {@code paths} are the logical volumes, or the files on one file system. */
  record SnapshotUnknown(NodeName node, List<String> paths) implements ProblemKind {
    private static final String PREFIX = "#snapshot-unknown/";

    public SnapshotUnknown {
      paths = List.copyOf(paths);
    }

    /** {@code mount} is empty for LVM. */
    static void report(AttributeSink attributes, Optional<ResourceId> mount, List<String> paths) {
      attributes.set(
          PREFIX + mount.map(ResourceId::value).orElse(""),
          Optional.of(String.join("\n", paths)).filter(_ -> !paths.isEmpty()));
    }

    @Override
    public Message message() {
      List<String> command = new ArrayList<>(paths);
      command.addFirst(
          paths.stream().allMatch(path -> path.startsWith("/dev/")) ? "lvremove" : "rm");
      return Message.of(
              node
                  + " has snapshots that the cluster state does not list: "
                  + Phrases.few(paths, 5, ", "))
          .next("the cluster keeps them, but cannot roll back to them")
          .fixes(Fix.run(command.toArray()).after("to delete them, run on " + node));
    }
  }

  record SnapshotOld(ResourceId vm, String snapshot) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "the snapshot '%s' of %s is older than %d days"
                  .formatted(snapshot, vm, VolumeSnapshot.MAX_AGE.toDays()))
          .next("it slows down the VM's writes")
          .fixes(Fix.hactl("vm", "snapshot", "remove", vm, snapshot))
          .subject(snapshot);
    }
  }
}
