package ha.daemon.selffence;

import ha.daemon.controller.state.NodeActivity;
import java.util.Optional;

/**
 * What speaks for and against this node at a moment.
 *
 * @param mayAct it holds its lease
 * @param disksReadable it would see a message on every fence disk
 * @param fenceOrdered the cluster decided to fence this life of it, and why
 * @param message somebody wrote to a fence disk that it is to be reset, and why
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
   * @param mayHold something exclusive may run here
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

  String spared() {
    return mayAct
        ? "this node has a membership lease again"
        : "this node no longer needs to be reset";
  }
}
