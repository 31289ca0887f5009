package ha.setup.doctor;

import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The effect on the VMs if one part fails now and stays failed. Each outcome is that of the worst
 * affected VM.
 *
 * @param link the number of a cluster link
 * @param vmsOnNode the outcome for VMs that run on {@code node} at that time
 * @param cause the reason for {@code vmsOnNode}
 * @param causeOnOtherNodes the reason for {@code vmsOnOtherNodes}
 * @param fixes the changes that would improve the outcomes
 */
public record FailurePrediction(
    FailedPart part,
    NodeName node,
    Optional<Integer> link,
    Optional<String> interfaceName,
    VmOutcome vmsOnNode,
    VmOutcome vmsOnOtherNodes,
    OutcomeCause cause,
    OutcomeCause causeOnOtherNodes,
    String text,
    List<Fix> fixes) {
  /** In the order of the report. */
  public enum FailedPart {
    /** The server crashes, and its BMC still works. */
    SERVER,
    /** The server and its BMC lose power. */
    MAINS_POWER,
    BMC,
    /** A disk with VM data returns errors. */
    DISK,
    /** A disk with VM data neither completes nor fails its requests. */
    HANGING_DISK,
    /** The node's cable for a cluster link. */
    LINK,
    /** The node's cable for a VM network that is not a cluster link. */
    UPLINK,
    DAEMON,
    WITNESS
  }

  /** From the best to the worst. */
  public enum VmOutcome {
    /** The guest does not reboot. Its writes may pause, and it may migrate live. */
    CONTINUE("continue"),
    RESTART("restart"),
    UNKNOWN("have an unknown outcome"),
    WAIT_FOR_PERSON("wait for a person");

    private final String text;

    VmOutcome(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  static FailurePrediction of(
      FailedPart part, NodeName node, OutcomeCause own, OutcomeCause others) {
    String text =
        own == others
            ? "all VMs " + own.text()
            : "its VMs " + own.text() + "; other VMs " + others.text();
    List<Fix> fixes =
        Stream.of(others, own).flatMap(cause -> cause.fix(node).stream()).distinct().toList();
    return new FailurePrediction(
        part,
        node,
        Optional.empty(),
        Optional.empty(),
        own.outcome(),
        others.outcome(),
        own,
        others,
        text,
        fixes);
  }

  FailurePrediction ofCable(FailedPart kind, Optional<Integer> number, Optional<String> name) {
    return new FailurePrediction(
        kind,
        node,
        number,
        name,
        vmsOnNode,
        vmsOnOtherNodes,
        cause,
        causeOnOtherNodes,
        text,
        fixes);
  }

  /** The part without its node, such as "link 0 (br0)". */
  public String label() {
    return (part == FailedPart.BMC
            ? part.name()
            : part.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        + link.map(number -> " " + number).orElse("")
        + interfaceName.map(name -> " (" + name + ")").orElse("");
  }
}
