package ha.storage.job;

import ha.api.ReplicaProblems.VolumeReplicasDiffer;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Problems of managed volumes, for the status. */
public interface ManagedVolumeProblems {
  static List<StatusProblem> of(ClusterRecord record) {
    List<StatusProblem> problems = new ArrayList<>();

    for (ManagedVolume volume : record.volumes()) {
      if (volume.isOldReplica() || (volume.isSingle() && volume.complete())) {
        NodeName node = volume.nodes().getFirst();
        problems.add(
            StatusProblem.of(
                Problem.Severity.WARNING,
                Optional.of(volume.name()),
                Optional.empty(),
                volume.isOldReplica()
                    ? VolumeOldReplica.of(volume, record)
                    : new VolumeSingleReplica(volume.name(), node)));
        continue;
      }
      Optional<ProblemKind> kind =
          !volume.complete() && record.activeJob(volume.name()).isEmpty()
              ? Optional.of(new VolumeIncomplete(volume.name()))
              : volume
                  .verify()
                  .last()
                  .filter(result -> result.differentBytes() > 0)
                  .map(result -> new VolumeReplicasDiffer(volume.name(), result.differentBytes()));
      kind.map(found ->
              StatusProblem.of(
                  Problem.Severity.WARNING, Optional.of(volume.name()), Optional.empty(), found))
          .ifPresent(problems::add);
    }
    record.volumes().stream()
        .flatMap(volume -> volume.files().stream())
        .flatMap(place -> FileSystemLow.of(record, place).stream())
        .distinct()
        .forEach(low ->
            problems.add(
                StatusProblem.of(
                    Problem.Severity.WARNING, Optional.of(low.mount()), Optional.empty(), low)));
    return problems;
  }

  /** A file system with the disks of VMs is nearly full. */
  record FileSystemLow(ResourceId mount, String directory, int freePercent) implements ProblemKind {
    /** The node attribute with the percentage, which exists only while that is low. */
    public static String attribute(ResourceId mount) {
      return "#file-system-low/" + mount;
    }

    static Optional<FileSystemLow> of(ClusterRecord record, VolumeFiles place) {
      return record.attributes().values().stream()
          .map(values -> values.getOrDefault(attribute(place.mount()), ""))
          .filter(value -> value.matches("\\d{1,2}"))
          .map(Integer::valueOf)
          .min(Integer::compare)
          .map(percent -> new FileSystemLow(place.mount(), place.directory(), percent));
    }

    @Override
    public Message message() {
      return Message.of("%s has only %d%% free space".formatted(directory, freePercent))
          .next("if it fills up, a VM with a snapshot or a running backup cannot write")
          .fixes(Fix.advice("grow its volume, or remove snapshots and other files"));
    }
  }

  record VolumeIncomplete(ResourceId volume) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "the volume "
                  + volume
                  + " is incomplete, because a job did not finish creating or removing it")
          .fixes(Fix.hactl("volume", "remove", volume));
    }
  }

  record VolumeSingleReplica(ResourceId volume, NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("the volume " + volume + " has only one replica, on " + node)
          .next("it cannot fail over, and a disk failure loses its data")
          .fixes(Fix.hactl("volume", "replicate").after("when a second server is online, run"));
    }
  }

  /** {@code unneeded} is the name of an old replica whose volume has two others. */
  record VolumeOldReplica(ResourceId volume, NodeName node, Optional<ResourceId> unneeded)
      implements ProblemKind {
    static VolumeOldReplica of(ManagedVolume old, ClusterRecord record) {
      ResourceId name = old.asOnDisk().name();
      return new VolumeOldReplica(
          name,
          old.nodes().getFirst(),
          record.volume(name).filter(current -> !current.isSingle()).map(_ -> old.name()));
    }

    @Override
    public Message message() {
      if (unneeded.isPresent()) {
        return Message.of(
                node + " has an old replica of " + volume + ", which has moved to another server")
            .next("the cluster never starts this replica")
            .fixes(Fix.hactl("volume", "remove", unneeded.get()).after("to free its space, run"));
      }
      return Message.of(
              node
                  + " has an old replica of "
                  + volume
                  + ", which was changed or removed while that node was off")
          .next("the cluster never starts this replica")
          .fixes(Fix.hactl("volume", "replicate").after("when " + node + " is online, run"));
    }
  }
}
