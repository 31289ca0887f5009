package ha.core.controller.leader;

import ha.core.controller.event.Step;
import ha.core.controller.state.ControllerView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * After a boot, gives unseen nodes time to join before they are treated as lost. A node that this
 * daemon has already seen as a member gets no grace period.
 *
 * <p>A lone leader also waits for nodes that were fenced or have left. They may have booted since,
 * and may be running resources while they are still unreachable.
 */
public final class StartupHold {
  private final MonoTime booted;
  private final Set<NodeName> seen = new TreeSet<>();
  private boolean said;

  public StartupHold(MonoTime booted) {
    this.booted = booted;
  }

  public void markSeen(Collection<NodeName> members) {
    seen.addAll(members);
  }

  /** The nodes to wait for. Empty when planning may start. */
  public Set<NodeName> waitingFor(ControllerView view, Collection<NodeName> members, MonoTime now) {
    Duration timeout = view.definitions().cluster().startupWait();
    Set<NodeName> missing = new TreeSet<>();
    if (now.since(booted).compareTo(timeout) >= 0) {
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
      step.log(
          "waiting up to "
              + view.definitions().cluster().startupWait().toSeconds()
              + " s after boot for "
              + missing
              + ", which may be booting or may already be running resources");
    }
    return missing.isEmpty();
  }
}
