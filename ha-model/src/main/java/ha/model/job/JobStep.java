package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.DiskImage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One step of a job. Running it again has no further effect, so a node repeats it after a crash.
 *
 * @param volume the step's subject: usually a volume, but also a VM, a server or the repository
 * @param nodes the nodes that run it at the same time; empty if the leader runs it on the cluster
 *     state
 * @param disk the number of the disk, if the step concerns one of several
 * @param image the image to copy, unless it is that of {@link JobPlan#vm}
 */
public record JobStep(
    JobAction action,
    ResourceId volume,
    List<NodeName> nodes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> disk,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<DiskImage> image) {
  public JobStep {
    nodes = List.copyOf(nodes);
  }

  public JobStep(JobAction action, ResourceId volume, List<NodeName> nodes) {
    this(action, volume, nodes, Optional.empty(), Optional.empty());
  }

  /** A step that concerns a server. Without {@code nodes}, the leader runs it. */
  public static JobStep ofServer(JobAction action, NodeName server, NodeName... nodes) {
    return new JobStep(action, new ResourceId(server.value()), List.of(nodes));
  }

  /** The subject of a step that concerns a server. */
  public NodeName server() {
    return new NodeName(volume.value());
  }

  /** The subject of a step that concerns a VM. */
  public ResourceId vm() {
    return volume;
  }

  /** The name of the subject, whatever its kind. */
  public String subject() {
    return volume.value();
  }

  public JobStep onDisk(int number) {
    return new JobStep(action, volume, nodes, Optional.of(number), image);
  }

  public String text() {
    String where =
        nodes.stream()
            .map(NodeName::value)
            .collect(Collectors.joining(action.needsOneNode() ? " or " : " and "));
    return action.text(disk.map(number -> "disk " + number + " of ").orElse("") + volume)
        + (where.isEmpty() ? "" : " (" + where + ")");
  }
}
