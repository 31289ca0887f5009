package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A job that takes servers down one at a time.
 *
 * @param homes the server of each VM that was running at the start
 * @param knownFaults those that existed at the start. A leader of version 1.1 drops them, and every
 *     fault is then new.
 * @param fenceTests the fencing levels that the job tests, in its order
 */
public record PatchDetail(
    List<NodeName> nodes,
    PatchMode mode,
    SortedMap<ResourceId, NodeName> homes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FaultId> knownFaults,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TestedLevel> fenceTests)
    implements JobDetail {
  public PatchDetail {
    nodes = List.copyOf(nodes);
    homes = FixedMap.copyOf(homes);
    knownFaults = List.copyOf(knownFaults);
    fenceTests = List.copyOf(fenceTests);
  }

  /** A job that tests no fence. */
  public PatchDetail(
      List<NodeName> nodes,
      PatchMode mode,
      SortedMap<ResourceId, NodeName> homes,
      List<FaultId> knownFaults) {
    this(nodes, mode, homes, knownFaults, List.of());
  }

  /** A fencing level of a server, from 1. */
  public record TestedLevel(NodeName node, int level) {}

  /** Also present for a replacement that powers the old server off. */
  public static Optional<PatchDetail> of(JobPlan plan) {
    return plan.detail(PatchDetail.class)
        .or(() -> plan.detail(ReplacementDetail.class).flatMap(ReplacementDetail::retirement));
  }

  /** The work on a server once it runs no VM. */
  public enum PatchMode {
    REBOOT,
    /** Installs the distribution's updates before the reboot. */
    UPDATE,
    /** The administrator works on the server, and reboots it. */
    MANUAL,
    /** Disables the daemon and powers the server off, so that it can be replaced. */
    RETIRE,
    /** Only tests the fencing levels that have never been seen to work, as the setup does. */
    TEST_FENCING
  }

  /** The kernel's boot ID, which keeps a repeated step from rebooting twice. */
  public record BootNoted(NodeName node, String id) implements StepFinding {}

  @Override
  public String title() {
    String verb =
        switch (mode) {
          case REBOOT, UPDATE, MANUAL -> "patch ";
          case RETIRE -> "retire ";
          case TEST_FENCING -> "test the fencing of ";
        };
    return verb + Phrases.list(nodes);
  }
}
