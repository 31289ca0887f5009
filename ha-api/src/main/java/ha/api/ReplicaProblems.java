package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import java.util.List;

/** Problems of replicated volumes. */
public interface ReplicaProblems {
  /** A promoted volume completes no writes. */
  record WritesFrozen(ResourceId resource, NodeName node, String cause) implements ProblemKind {
    @Override
    public String text() {
      return "writes to %s are frozen on %s: %s".formatted(resource, node, cause);
    }

    @Override
    public String next() {
      return "the services that use the volume hang until this cause is resolved";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.hactl("drbd", "status")
              .after("fix any fencing or disk problem first; for details, run"));
    }
  }

  /** The backing disk of a replica neither completes nor fails its requests. */
  record DiskNotResponding(ResourceId resource, NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return "the disk of %s on %s does not respond".formatted(resource, node);
    }

    @Override
    public String next() {
      return "its requests wait until the disk responds or the kernel reports an error";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.run("journalctl", "-k")
              .after("check the disk and its controller; on " + node + ", run"),
          Fix.hactl("fence", "now", node)
              .after(
                  "if services stay frozen and another node has up-to-date replicas of all volumes,"
                      + " restart them there with"));
    }

    @Override
    public boolean needsAction() {
      return true;
    }
  }

  /** A volume cannot be promoted, because every available replica may lack writes. */
  record AllReplicasMarked(ResourceId resource) implements ProblemKind {

    @Override
    public String text() {
      return resource
          + " cannot be promoted: every available replica is marked as possibly outdated";
    }

    @Override
    public String next() {
      return "it is promoted when the replicas have connected and synchronized";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.advice("bring the other node back, with its disk and its replication link"),
          Fix.hactl("drbd", "resolve", resource, "--keep", "NODE")
              .after("to continue with the data of NODE, which may lose writes, run"));
    }

    @Override
    public boolean needsAction() {
      return true;
    }
  }

  /** The source of a resynchronization could not be read. */
  record ResyncPaused(ResourceId resource, NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return "the resynchronization of %s is paused, probably because of a bad sector on %s"
          .formatted(resource, node);
    }

    @Override
    public String next() {
      return "the cluster retries it; until it completes, the volume has only one usable copy";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.run("journalctl", "-k").after("back up the data; then, on " + node + ", run"));
    }
  }

  /** It is possible that no replica has every acknowledged write. */
  record WritesLost(ResourceId resource) implements ProblemKind {
    @Override
    public String text() {
      return resource
          + " may have lost its last writes: the only complete disk failed during a"
          + " resynchronization";
    }

    @Override
    public String next() {
      return "it is not promoted again until you accept the loss";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.hactl("drbd", "resolve", resource, "--keep", "NODE")
              .after("reboot the node with that disk, and then run there"));
    }

    @Override
    public boolean needsAction() {
      return true;
    }
  }

  /** The last verification found blocks that differ. */
  record VolumeReplicasDiffer(ResourceId volume, long bytes) implements ProblemKind {
    @Override
    public String text() {
      return "the replicas of "
          + volume
          + " differed by "
          + Sizes.rounded(bytes)
          + " at the last verification; this can be harmless, as in swap space, or can be damaged"
          + " data";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.advice(
              "to choose the replica to keep, see \"Repair differing replicas\" in"
                  + " docs/guides/storage/volumes.md"),
          Fix.hactl("volume", "repair", volume));
    }
  }
}
