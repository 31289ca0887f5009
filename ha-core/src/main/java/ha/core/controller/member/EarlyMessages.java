package ha.core.controller.member;

import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.Term;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers messages for a term that has not started on this node yet. A leader's first command can
 * arrive just before the member learns of the term. Dropping it would delay a failover by the
 * one-second resend interval.
 *
 * <p>The buffer is bounded and keeps only the newest term. Dropped messages are resent.
 */
public final class EarlyMessages {
  private static final int KEPT = 500;

  private final List<CoreEvent.MessageReceived> kept = new ArrayList<>();
  private Term term = Term.NONE;

  public void keep(NodeName from, ControllerMessage message) {
    if (message.term().newerThan(term)) {
      kept.clear();
      term = message.term();
    }
    if (message.term().equals(term) && kept.size() < KEPT) {
      kept.add(new CoreEvent.MessageReceived(from, message));
    }
  }

  /** Returns the buffered messages of the new term in order, and discards older ones. */
  public List<CoreEvent.MessageReceived> takeFor(Term begun) {
    if (term.newerThan(begun)) {
      return List.of();
    }
    List<CoreEvent.MessageReceived> said = term.equals(begun) ? List.copyOf(kept) : List.of();
    kept.clear();
    return said;
  }
}
