package ha.daemon.runtime.messaging;

import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.controller.event.ControllerMessage;
import ha.membership.agreement.PeerMessage;
import ha.membership.links.KnownKeys;
import ha.model.Incarnation;
import java.util.List;

/** A message between daemons. */
public sealed interface DaemonMessage {
  /** {@code life} is the sender's incarnation, which can change while its process runs. */
  record Peer(Incarnation life, PeerMessage message) implements DaemonMessage {}

  record Controller(ControllerMessage message) implements DaemonMessage {}

  /**
   * A forwarded API call.
   *
   * @param accepts the supported reply encodings; older daemons omit this and read only plain JSON
   */
  record Call(long number, ApiCall call, List<String> accepts) implements DaemonMessage {}

  /** The node keys that the sender knows. Not delivered to the core. */
  record Keys(KnownKeys known) implements DaemonMessage {}

  record Reply(long number, ApiReply reply) implements DaemonMessage {}
}
