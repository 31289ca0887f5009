package ha.daemon.runtime.agent;

import ha.agents.service.UnitGuards;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link UnitGuards} of this node equal to the configuration. */
final class UnitGuardTask {
  private static final Logger LOG = LoggerFactory.getLogger(UnitGuardTask.class);
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private final NodeName node;
  private final UnitGuards guards;
  private final Predicate<ResourceId> probed;
  private final PeriodicTask task;

  /**
   * @param probed false for a resource that the cluster ignores on this node
   */
  UnitGuardTask(NodeName node, UnitGuards guards, Predicate<ResourceId> probed, DaemonTasks tasks) {
    this.node = node;
    this.guards = guards;
    this.probed = probed;
    task =
        tasks.repeatWhile(
            "unit-guards", INTERVAL, Urgency.DEFERRABLE, CoreSnapshot::recent, this::update);
    tasks.onChange((before, after) -> {
      if (before.revision() != after.revision()
          || !before.record().overrides().equals(after.record().overrides())) {
        task.runSoon();
      }
    });
  }

  void runSoon() {
    task.runSoon();
  }

  private void update(CoreSnapshot state) throws InterruptedException {
    Definitions definitions = state.definitions().orElseThrow();
    List<Primitive> kept =
        definitions.servers().contains(node)
            ? ExclusiveResources.configured(definitions)
            : List.of();
    List<Primitive> added = kept.isEmpty() ? List.of() : ExclusiveResources.managedNow(state, node);
    try {
      guards.update(
          added.stream().filter(one -> probed.test(one.id())).map(Primitive::agent).toList(),
          kept.stream().map(Primitive::agent).toList());
    } catch (IOException e) {
      LOG.warn("Cannot update the drop-ins of the managed systemd units: {}", e.getMessage());
    }
  }
}
