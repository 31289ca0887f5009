package ha.simulation.fault;

import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;

/** The direct cable fails. With several VMs, half of these faults wait for a migration. */
record ReplicationCut(World world, Fault fault) {
  private static final List<String> STEPS =
      List.of("promote", "migrate_to", "migrate_from", "demote");

  void inject() {
    if (world.volumes().size() < 2 || fault.chosen(2, 0) == 0) {
      cut(fault.span());
      return;
    }
    world.setTrap((_, action) -> {
      boolean reached = action.operation().equals(STEPS.get(fault.chosen(STEPS.size(), 1)));
      if (reached) {
        cut(fault.span().multipliedBy(4));
      }
      return reached;
    });
  }

  private void cut(Duration span) {
    world.volumes().forEach(volume -> volume.cut(span));
  }
}
