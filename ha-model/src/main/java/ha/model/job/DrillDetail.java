package ha.model.job;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.HypervisorType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A job that tests two servers with a temporary VM.
 *
 * @param id six hexadecimal digits, which are part of the VM's name and of its MAC address
 * @param disks the blank disks for a first volume group, by node
 * @param acceptRisk true if servers may be powered off while other resources run
 * @param skipped the reasons why tests are missing
 */
public record DrillDetail(
    String id,
    List<NodeName> nodes,
    HypervisorType hypervisor,
    String bridge,
    Optional<String> volumeGroup,
    SortedMap<String, String> disks,
    List<DrillTest> tests,
    boolean acceptRisk,
    List<String> skipped)
    implements JobDetail {
  public DrillDetail {
    nodes = List.copyOf(nodes);
    disks = FixedMap.copyOf(disks);
    tests = List.copyOf(tests);
    skipped = List.copyOf(skipped);
  }

  /**
   * One test. The VM starts on {@code node}, and the other server watches it.
   *
   * @param link the number of the cluster link whose cable is pulled
   * @param subject the name of the node, or its address on that link
   */
  public record DrillTest(JobAction action, NodeName node, Optional<Integer> link, String subject) {
    public String text() {
      return action.text(subject);
    }

    public boolean needsPerson() {
      return action == JobAction.DRILL_CABLE || action == JobAction.DRILL_POWER;
    }

    /** A daemon crash or a pulled cable ends in a fence if something else is wrong too. */
    public boolean mayPowerOff() {
      return needsPerson() || action == JobAction.DRILL_CRASH || action == JobAction.DRILL_FENCE;
    }
  }

  /** The last record that one run of the guest has acknowledged. */
  public record GuestPosition(int boot, int record) {}

  /**
   * A test that has passed. A lost record makes the job fail instead.
   *
   * @param interruption the longest time without a record
   * @param prediction that of {@code hactl doctor}, if it has one for this failure
   * @param position absent for a test without the guest
   */
  public record DrillResult(
      Duration interruption,
      boolean restarted,
      Optional<String> prediction,
      Optional<GuestPosition> position)
      implements StepFinding {}

  public ResourceId vm() {
    return new ResourceId("drill-" + id);
  }

  public NodeName peerOf(NodeName node) {
    return nodes.get(1 - nodes.indexOf(node));
  }

  /** The first test without a result. */
  public Optional<DrillTest> next(JobResult result) {
    return tests.stream().skip(result.findings(DrillResult.class).size()).findFirst();
  }

  @Override
  public String title() {
    return "drill";
  }
}
