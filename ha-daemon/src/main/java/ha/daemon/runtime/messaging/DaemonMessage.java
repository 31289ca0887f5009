package ha.daemon.runtime.messaging;

import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.ControllerMessage;
import ha.membership.agreement.PeerMessage;
import ha.membership.links.KnownKeys;
import ha.model.Incarnation;
import ha.model.Term;
import java.util.List;
import java.util.Optional;

/** A message between daemons. */
public sealed interface DaemonMessage {
  /** {@code life} is the sender's incarnation, which can change while its process runs. */
  record Peer(Incarnation life, PeerMessage message) implements DaemonMessage {}

  record Controller(ControllerMessage message) implements DaemonMessage {}

  /**
   * A forwarded API call.
   *
   * @param accepts the reply encodings; a leader of 1.2.0 compresses only those
   * @param term the sender's leader term
   */
  record Call(long number, ApiCall call, List<String> accepts, Optional<Term> term)
      implements DaemonMessage {}

  /** The node keys that the sender knows. Not delivered to the core. */
  record Keys(KnownKeys known) implements DaemonMessage {}

  record Reply(long number, ApiReply reply) implements DaemonMessage {}
}
