package ha.simulation.fault;

import ha.core.controller.event.CoreEvent;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Changes attributes back and forth, faster than the log commits the changes. */
public record AttributeFlaps(World world, Dice dice) {
  public static final String COUNTER = "quick attribute changes";

  private static final List<Optional<String>> VALUES =
      List.of(Optional.of("up"), Optional.of("lost"), Optional.empty());

  /** Each fault interrupts the changes of a new attribute, so later changes hide no wrong value. */
  public void scheduleAround(List<Fault> faults) {
    for (Fault fault : faults) {
      String name = "flap-" + fault.at().toMillis();
      for (Machine host : world.machines()) {
        set(host, name, fault.at().minusSeconds(1));
        long spreadMillis = dice.pick(List.of(5L, 20L, 200L));
        for (int i = 0; i < 4; i++) {
          set(host, name, fault.at().plus(dice.millis(-spreadMillis, spreadMillis / 4)));
        }
      }
    }
  }

  private void set(Machine host, String name, Duration delay) {
    CoreEvent change = new CoreEvent.AttributeSet(name, dice.pick(VALUES));
    world.timeline().after(delay, () -> host.daemon().ifPresent(daemon -> deliver(daemon, change)));
  }

  private void deliver(SimulatedDaemon daemon, CoreEvent change) {
    world.counters().count(COUNTER);
    daemon.deliver(change);
  }
}
