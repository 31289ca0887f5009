package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;

/** Problems of replicated volumes. */
public interface ReplicaProblems {
  /** A promoted volume completes no writes. */
  record WritesFrozen(ResourceId resource, NodeName node, String cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("writes to %s are frozen on %s: %s".formatted(resource, node, cause))
          .next("the services that use the volume hang until this cause is resolved")
          .fixes(
              Fix.hactl("drbd", "status")
                  .after("fix any fencing or disk problem first; for details, run"));
    }
  }

  /** The backing disk of a replica neither completes nor fails its requests. */
  record DiskNotResponding(ResourceId resource, NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("the disk of %s on %s does not respond".formatted(resource, node))
          .next("its requests wait until the disk responds or the kernel reports an error")
          .fixes(
              Fix.run("journalctl", "-k")
                  .after("check the disk and its controller; on " + node + ", run"),
              Fix.hactl("fence", "now", node)
                  .after(
                      "if services stay frozen and another node has up-to-date replicas of all"
                          + " volumes, restart them there with"))
          .needsAction(true);
    }
  }

  /** A volume cannot be promoted, because every available replica may lack writes. */
  record AllReplicasMarked(ResourceId resource) implements ProblemKind {

    @Override
    public Message message() {
      return Message.of(
              resource
                  + " cannot be promoted: every available replica is marked as possibly outdated")
          .next("it is promoted when the replicas have connected and synchronized")
          .fixes(
              Fix.advice("bring the other node back, with its disk and its replication link"),
              Fix.hactl("drbd", "resolve", resource, "--keep", "NODE")
                  .after("to continue with the data of NODE, which may lose writes, run"))
          .needsAction(true);
    }
  }

  /** The source of a resynchronization could not be read. */
  record ResyncPaused(ResourceId resource, NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "the resynchronization of %s is paused, probably because of a bad sector on %s"
                  .formatted(resource, node))
          .next("the cluster retries it; until it completes, the volume has only one usable copy")
          .fixes(Fix.run("journalctl", "-k").after("back up the data; then, on " + node + ", run"));
    }
  }

  /** It is possible that no replica has every acknowledged write. */
  record WritesLost(ResourceId resource) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              resource
                  + " may have lost its last writes: the only complete disk failed during a"
                  + " resynchronization")
          .next("it is not promoted again until you accept the loss")
          .fixes(
              Fix.hactl("drbd", "resolve", resource, "--keep", "NODE")
                  .after("reboot the node with that disk, and then run there"))
          .needsAction(true);
    }
  }

  /** The last verification found blocks that differ. */
  record VolumeReplicasDiffer(ResourceId volume, long bytes) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "the replicas of "
                  + volume
                  + " differed by "
                  + Sizes.rounded(bytes)
                  + " at the last verification; this can be harmless, as in swap space, or can be"
                  + " damaged data")
          .fixes(
              Fix.advice(
                  "to choose the replica to keep, see \"Repair differing replicas\" in"
                      + " docs/guides/storage/volumes.md"),
              Fix.hactl("volume", "repair", volume));
    }
  }
}
