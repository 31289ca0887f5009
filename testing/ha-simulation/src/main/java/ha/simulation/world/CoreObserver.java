package ha.simulation.world;

import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import java.util.List;

/** Receives each step of each daemon's core, before its effects are executed. */
@FunctionalInterface
public interface CoreObserver {
  void stepped(SimulatedDaemon daemon, CoreEvent event, List<CoreEffect> effects);
}
