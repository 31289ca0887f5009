package ha.daemon.runtime.messaging;

import ha.api.ApiJson;
import ha.api.RequestError;
import ha.core.call.ApiReply;
import ha.membership.agreement.PeerMessage;
import ha.membership.links.Links;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Encodes and decodes the JSON messages between daemons, within their size limits. */
final class MessageCodec {
  /** More than twice the values in the report of a node that runs 10,000 resources. */
  private static final int MAX_VALUES = 2_000_000;

  private MessageCodec() {}

  /** The payload; empty if the links or the receiver would refuse it because of its size. */
  static Optional<byte[]> encode(DaemonMessage message, boolean compress) {
    return Optional.of(Json.bytes(message))
        .filter(json -> json.length <= Gzip.MAX_UNPACKED_BYTES)
        .map(json -> compress ? Gzip.pack(json) : json)
        .filter(payload -> payload.length <= Links.MAX_MESSAGE);
  }

  /**
   * Decodes a payload. The sender's rights have not been checked yet.
   *
   * @throws IllegalArgumentException if it is malformed or exceeds a limit
   */
  static DaemonMessage decode(byte[] payload) {
    byte[] json = Gzip.unpack(payload);
    Json.requireValuesAtMost(json, MAX_VALUES);
    DaemonMessage message = ApiJson.read(json, DaemonMessage.class);
    if (message instanceof DaemonMessage.Peer(var _, PeerMessage.Promise promise)) {
      // The report is JSON within a string, and is decoded later.
      Json.requireValuesAtMost(
          promise.report().text().getBytes(StandardCharsets.UTF_8), MAX_VALUES);
    }
    return message;
  }

  /** The answer to a call that cannot be forwarded to or from {@code node}. */
  static ApiReply tooLarge(String what, NodeName node) {
    return ApiReply.failed(
        RequestError.REQUEST_TOO_LARGE,
        what + " is too large to be sent between nodes",
        Fix.advice("run the command on " + node));
  }
}
