package ha.simulation.oracle;

import ha.model.Durations;
import ha.simulation.drbd.ModelLink;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;

/** A VM that has no part in a failure keeps running, and its writes pause only briefly. */
public final class PauseRule {
  private final World world;
  private final RunVerdict verdict;
  private final List<SimulatedVolume> uninvolved;
  private final Duration limit;
  private final String failure;

  private boolean active = true;

  /** Checks the users of these volumes until {@link #end}. */
  public PauseRule(
      World world,
      RunVerdict verdict,
      List<SimulatedVolume> uninvolved,
      Duration limit,
      String failure) {
    this.world = world;
    this.verdict = verdict;
    this.uninvolved = uninvolved;
    this.limit = limit;
    this.failure = failure;
    poll();
  }

  public void end() {
    active = false;
  }

  private void poll() {
    if (active) {
      uninvolved.forEach(this::check);
      world.timeline().after(ModelLink.TICK, this::poll);
    }
  }

  private void check(SimulatedVolume volume) {

    if (volume.servers().stream().noneMatch(ReplicaServer::isOpen)) {
      verdict.report("S16", "%s is stopped after %s".formatted(volume.user(), failure));
    } else if (volume.sinceLastWrite().compareTo(limit) > 0) {
      verdict.report(
          "PAUSE",
          "%s cannot write for more than %s after %s"
              .formatted(volume.user(), Durations.text(limit), failure));
    }
  }
}
