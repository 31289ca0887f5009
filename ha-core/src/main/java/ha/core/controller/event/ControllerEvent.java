package ha.core.controller.event;

import ha.membership.agreement.AgreementEffect;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.Optional;

/** An input of the controller, from the runtime or another part of the core. */
public sealed interface ControllerEvent permits CoreEvent.ForController, ControllerEvent.Internal {
  /** An event from another part of the core. */
  sealed interface Internal extends ControllerEvent {}

  /** A change of leader, a committed entry or a new incarnation. */
  record Agreed(AgreementEffect.Notification news) implements Internal {}

  /**
   * An API request was accepted, and is not committed yet. {@link AppendEnded} follows.
   *
   * @param moves whether it contains a standby or a move
   */
  record RequestAppended(long token, List<LedgerEntry> entries, boolean moves)
      implements Internal {}

  /** A log append was committed or has failed. */
  record AppendEnded(long token) implements Internal {}

  /** The survivor in a two-node cluster has powered its peer on, or failed with this reason. */
  record PowerEnded(NodeName node, Optional<String> staysOff) implements Internal {}

  /** The progress of a fence request. */
  sealed interface FenceProgress {
    /**
     * The node is confirmed off, so recovery may start.
     *
     * @param life the targeted incarnation, or a later one seen before the confirmation
     * @param returns whether the node will be powered on again
     * @param poweredOff whether the fence cut the power; false if the node was off already
     */
    record OffConfirmed(
        String device, String how, Incarnation life, boolean returns, Optional<Boolean> poweredOff)
        implements FenceProgress {
      public OffConfirmed(String device, String how, Incarnation life, boolean returns) {
        this(device, how, life, returns, Optional.empty());
      }
    }

    /** Canceled before any power command was sent. */
    record Withdrawn(String why) implements FenceProgress {}

    /** The request ended without confirming that the node is off. */
    record Failed(String device, String cause) implements FenceProgress {}

    /** The power-on has succeeded or failed. */
    record OnEnded(boolean on, String detail) implements FenceProgress {
      /** Why the node stays off; empty if it is on. */
      public Optional<String> staysOff() {
        return on ? Optional.empty() : Optional.of(detail);
      }

      /** For the log. */
      public String sentence(NodeName node) {
        return on ? node + " is powered on" : node + " stays off: " + detail;
      }
    }
  }
}
