package ha.daemon.selffence;

import ha.core.WatchdogPromise;
import ha.core.controller.state.NodeActivity;
import java.util.Optional;

/**
 * The inputs of the decision to feed the watchdog.
 *
 * @param mayAct whether this node has a lease, or needs none because the tie-breaker is suspended
 * @param disksReadable whether all fence disks are readable
 * @param fenceOrdered the reason, if the cluster has decided to fence this incarnation
 * @param message the reason, if a fence disk has a reset message for this node
 */
public record WatchdogFacts(
    boolean mayAct,
    NodeActivity holding,
    boolean disksReadable,
    Optional<String> fenceOrdered,
    Optional<String> message) {
  /**
   * Why this node must be reset; empty if it need not.
   *
   * @param mayHold whether an exclusive resource may run here
   */
  Optional<String> resetReason(WatchdogPromise promise, boolean mayHold) {
    if (message.isPresent()) {
      return message.map(why -> "this node is fenced: " + why);
    }
    // Also if nothing runs here: the fencing node's wait stays valid for this incarnation, so it
    // must not live on and start resources later.
    if (promise != WatchdogPromise.NOTHING && fenceOrdered.isPresent()) {
      return fenceOrdered.map(why -> "this node must be fenced: " + why);
    }
    if (!mayHold) {
      return Optional.empty();
    }
    boolean lost =
        switch (promise) {
          case NOTHING -> false;
          case AUTHORITY -> !mayAct;
          case DISK -> !mayAct && !disksReadable;
        };
    String disk = promise == WatchdogPromise.DISK ? ", cannot read the fence disk" : "";
    return lost
        ? Optional.of(
            "this node has no membership lease"
                + disk
                + " and still runs resources; the watchdog reset is canceled if the resources stop"
                + " or the node rejoins")
        : Optional.empty();
  }

  /** True if the cluster has decided to fence this incarnation, and relies on the watchdog. */
  boolean isFenced(WatchdogPromise promise) {
    return message.isPresent() || (promise != WatchdogPromise.NOTHING && fenceOrdered.isPresent());
  }

  WatchdogFacts withFenceOrder(String reason) {
    return new WatchdogFacts(
        mayAct, holding, disksReadable, fenceOrdered.or(() -> Optional.of(reason)), message);
  }

  String spared() {
    return mayAct
        ? "this node has a membership lease again"
        : "this node no longer needs to be reset";
  }
}
