package ha.model.job;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replacement of a server. Unlike other details, it changes while its job runs, because the new
 * server is not known at the start.
 *
 * @param node the old server
 * @param retirement present if the job powers the old server off
 * @param disk the blank data disk of the new server
 * @param successor present once a server with another name has taken the entry of the old one
 * @param finished the volumes that need no further job
 * @param obstacles at most one for each volume
 */
public record ReplacementDetail(
    NodeName node,
    Optional<PatchDetail> retirement,
    Optional<String> disk,
    Optional<NodeName> successor,
    List<ResourceId> finished,
    List<ReplacementObstacle> obstacles)
    implements JobDetail {
  public ReplacementDetail {
    finished = List.copyOf(finished);
    obstacles = List.copyOf(obstacles);
  }

  /**
   * The reason why a volume has no replica on the new server yet.
   *
   * @param failed when the volume's job failed; absent if that job was refused
   */
  public record ReplacementObstacle(ResourceId volume, String cause, Optional<Instant> failed) {
    public String text() {
      return volume + ": " + cause;
    }
  }

  /** Only one replacement can be active. */
  public static Optional<Job> active(List<Job> jobs) {
    return jobs.stream()
        .filter(
            job -> job.state().isActive() && job.plan().kind() == JobPlan.JobKind.REPLACE_SERVER)
        .findFirst();
  }

  public static ReplacementDetail of(Job job) {
    return job.plan().detail(ReplacementDetail.class).orElseThrow();
  }

  /** The name that the server has in the configuration. */
  public NodeName server() {
    return successor.orElse(node);
  }

  public ReplacementDetail withSuccessor(NodeName name) {
    return new ReplacementDetail(node, retirement, disk, Optional.of(name), finished, obstacles);
  }

  /** Forgets the obstacles, so that all volumes are tried again. */
  public ReplacementDetail retried(Optional<String> otherDisk) {
    return new ReplacementDetail(
        node, retirement, otherDisk.or(() -> disk), successor, finished, List.of());
  }

  public ReplacementDetail withFinished(ResourceId volume) {
    List<ResourceId> all = Stream.concat(finished.stream(), Stream.of(volume)).distinct().toList();
    return new ReplacementDetail(
        node, retirement, disk, successor, all, withoutObstacle(volume).obstacles);
  }

  public ReplacementDetail with(ReplacementObstacle obstacle) {
    List<ReplacementObstacle> all = new ArrayList<>(withoutObstacle(obstacle.volume()).obstacles);
    all.add(obstacle);
    return new ReplacementDetail(node, retirement, disk, successor, finished, all);
  }

  public ReplacementDetail withoutObstacle(ResourceId volume) {
    List<ReplacementObstacle> rest =
        obstacles.stream().filter(one -> !one.volume().equals(volume)).toList();
    return new ReplacementDetail(node, retirement, disk, successor, finished, rest);
  }

  @Override
  public String title() {
    return "replace " + node;
  }
}
