package ha.daemon.runtime.hardware;

import ha.daemon.controller.state.HostProblem;
import ha.daemon.core.NodeCore;
import ha.daemon.runtime.fence.FenceAdapter;
import ha.daemon.runtime.loop.Loop;
import ha.fencing.device.BmcDevice;
import ha.membership.agreement.Build;
import ha.model.DeviceId;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.hardware.HardwareSettings;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Connects hardware monitoring and evacuation to the main loop, whose thread calls it. */
public final class HardwareAdapter implements AutoCloseable {
  /** A canceled fence stays open in the cluster state, so an open fence counts only this long. */
  private static final Duration OPEN_FENCE = Duration.ofMinutes(10);

  private final FenceAdapter fences;
  private final SensorPolling sensors;
  private final InventoryWatch inventory;
  private final EvacuationWatch evacuation;
  private final UplinkPolling uplinks;
  private Optional<Assigned> assigned = Optional.empty();
  private boolean monitoring;
  private Duration interval = Duration.ZERO;

  private record Assigned(
      Term term, long revision, Map<DeviceId, BmcDevice> bmcs, boolean withParts) {}

  public HardwareAdapter(NodeName self, FenceAdapter fences, Loop loop) {
    this.fences = fences;
    this.sensors = new SensorPolling(self, Path.of("/"), loop::post);
    this.inventory = new InventoryWatch(loop);
    this.uplinks = new UplinkPolling(self, Path.of("/"), loop::post);
    this.evacuation = new EvacuationWatch(self, loop);
  }

  public void loopIsAlive(NodeCore core, MonoTime now) {
    Definitions definitions = core.controller().definitions().orElse(null);
    if (definitions == null || core.agreement().format() < HostProblem.FORMAT) {
      return;
    }
    ClusterRecord record = core.controller().record();
    Assigned current =
        new Assigned(
            record.term(),
            record.revision().orElseThrow().number(),
            fences.bmcs(),
            core.agreement().format() >= Build.SINGLE_FAILURES);
    if (core.mayAct(now) && !assigned.equals(Optional.of(current))) {
      assigned = Optional.of(current);
      monitoring = HardwareSettings.of(definitions).monitoring();
      interval = HardwareSettings.of(definitions).interval();
      sensors.assign(definitions, record, current.bmcs(), current.withParts(), now);
    }
    if (monitoring) {
      inventory.tick(core, interval, now);
      sensors.tick(
          core.mayAct(now)
              && !fences.isFencing()
              && !mayNeedFencing(definitions, record, Instant.now()),
          now);
    }
    if (core.agreement().format() >= Build.SINGLE_FAILURES) {
      uplinks.tick(definitions, record);
    }
    evacuation.tick(core, monitoring, now);
  }

  /** A BMC is slow and has few sessions, so no node reads sensors while any node may need it. */
  static boolean mayNeedFencing(Definitions definitions, ClusterRecord record, Instant now) {
    for (ClusterRecord.FenceFact fence : record.fences()) {
      if (fence.state() != ClusterRecord.FenceFact.State.CONFIRMED
          && fence.changedAt().plus(OPEN_FENCE).isAfter(now)) {
        return true;
      }
    }
    for (NodeDefinition node : definitions.nodes().values()) {
      if (node.hasLinks()
          && node.kind() != NodeDefinition.Kind.WITNESS
          && isUnclean(node.name(), record)) {
        return true;
      }
    }
    for (OverrideFact fact : record.overrides()) {
      if (fact.override() instanceof OperatorOverride.FenceWanted) {
        return true;
      }
    }
    return false;
  }

  private static boolean isUnclean(NodeName node, ClusterRecord record) {
    return switch (record.node(node).standing()) {
      case LOST, UNSEEN -> true;
      case FENCED, LEFT -> false;
      case MEMBER, JOINING, LEAVING -> !record.members().containsKey(node);
    };
  }

  @Override
  public void close() {
    sensors.close();
    uplinks.close();
    evacuation.close();
  }
}
