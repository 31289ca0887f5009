package ha.daemon.runtime.messaging;

import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.controller.event.ControllerMessage;
import ha.membership.agreement.PeerMessage;
import ha.membership.links.KnownKeys;
import ha.model.Incarnation;
import java.util.List;

/** What travels between daemons as one message. */
public sealed interface DaemonMessage {
  /** {@code life}: the incarnation in which it was said, which a process may outlive. */
  record Peer(Incarnation life, PeerMessage message) implements DaemonMessage {}

  record Controller(ControllerMessage message) implements DaemonMessage {}

  /**
   * A call that was passed on.
   *
   * @param accepts how its answer may be packed; older daemons do not say, and read plain text only
   */
  record Call(long number, ApiCall call, List<String> accepts) implements DaemonMessage {}

  /** What the sender knows of the nodes' own keys; not for the core. */
  record Keys(KnownKeys known) implements DaemonMessage {}

  record Reply(long number, ApiReply reply) implements DaemonMessage {}
}
