package ha.daemon.controller.leader;

import ha.daemon.controller.event.Step;
import ha.daemon.controller.state.ControllerView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * After a boot, gives nodes that were not seen yet time to appear before they count as lost. A node
 * that took part in this daemon's life and vanished gets no grace.
 *
 * <p>Who leads alone waits even for nodes that were confirmed off or left: they may have been
 * switched on since, and run everything, where this one does not hear them yet.
 */
public final class StartupHold {
  private final MonoTime booted;
  private final Set<NodeName> seen = new TreeSet<>();
  private boolean said;

  public StartupHold(MonoTime booted) {
    this.booted = booted;
  }

  public void saw(Collection<NodeName> members) {
    seen.addAll(members);
  }

  /** Nodes that are waited for; empty when deciding may begin. */
  public Set<NodeName> waitingFor(ControllerView view, Collection<NodeName> members, MonoTime now) {
    Duration patience = view.definitions().cluster().startupWait();
    Set<NodeName> missing = new TreeSet<>();
    if (now.since(booted).compareTo(patience) >= 0) {
      return missing;
    }
    for (NodeName node : view.definitions().nodes().keySet()) {
      Standing standing = view.record().node(node).standing();
      boolean unclear =
          standing == Standing.UNSEEN
              || standing == Standing.LOST
              || standing == Standing.MEMBER
              || members.size() == 1;
      if (unclear && !members.contains(node) && !seen.contains(node)) {
        missing.add(node);
      }
    }
    return missing;
  }

  boolean isOver(ControllerView view, Collection<NodeName> members, Step step) {
    Set<NodeName> missing = waitingFor(view, members, step.mono());
    if (!missing.isEmpty() && !said) {
      said = true;
      step.say(
          "waiting up to "
              + view.definitions().cluster().startupWait().toSeconds()
              + " s after boot for "
              + missing
              + ", which may be booting or may already be running resources");
    }
    return missing.isEmpty();
  }
}
