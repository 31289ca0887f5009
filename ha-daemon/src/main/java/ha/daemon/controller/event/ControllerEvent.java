package ha.daemon.controller.event;

import ha.membership.agreement.AgreementEffect;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.util.Optional;

/** What can happen to a controller: some of what happens to its node, and what other parts say. */
public sealed interface ControllerEvent
    permits CoreEvent.ForController, ControllerEvent.OfOtherParts {
  /** What the rest of the core has to say. */
  sealed interface OfOtherParts extends ControllerEvent {}

  /** Who leads, what is committed, which life this is. */
  record Agreed(AgreementEffect.News news) implements OfOtherParts {}

  /** What was to be appended to the ledger is committed, or will not be. */
  record AppendEnded(long token) implements OfOtherParts {}

  /** The survivor of two has switched the other on again, or could not, for that reason. */
  record PowerEnded(NodeName node, Optional<String> staysOff) implements OfOtherParts {}

  /** How a fencing goes. */
  sealed interface FenceProgress {
    /**
     * The node is off, read back; recovery may begin.
     *
     * @param life the life that was to end, or a later one that was heard before the reading
     * @param returns whether it is to be switched on again
     * @param poweredOff whether the fence cut the power; false if the node was off already
     */
    record OffConfirmed(
        String device, String how, Incarnation life, boolean returns, Optional<Boolean> poweredOff)
        implements FenceProgress {
      public OffConfirmed(String device, String how, Incarnation life, boolean returns) {
        this(device, how, life, returns, Optional.empty());
      }
    }

    /** Called off before anything was switched. */
    record Withdrawn(String why) implements FenceProgress {}

    /** It is over without the node being off. */
    record Failed(String device, String cause) implements FenceProgress {}

    /** Switching on again ended, well or not. */
    record OnEnded(boolean on, String detail) implements FenceProgress {
      /** Why the node stays off; empty if it is on. */
      public Optional<String> staysOff() {
        return on ? Optional.empty() : Optional.of(detail);
      }

      /** For the log. */
      public String sentence(NodeName node) {
        return on ? node + " was powered on again" : node + " stays off: " + detail;
      }
    }
  }
}
