package ha.api;

import ha.model.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * A node's response to one step of a secret change. It contains no secret.
 *
 * @param letterbox the key for encrypting secrets to this daemon
 * @param keys the names of the accepted cluster keys, starting with the one used for sending; empty
 *     if the step was not about keys
 * @param trial the result from a fence device or a mail server, if the step contacted one
 */
public record NodeSecrets(
    NodeName node, String letterbox, List<String> keys, Optional<Trial> trial) {
  public NodeSecrets {
    keys = List.copyOf(keys);
  }

  /**
   * The result of a request to a fence device or a mail server.
   *
   * @param unknown true if it is unknown whether the device executed the request
   * @param detail a message without secrets
   */
  public record Trial(boolean works, boolean unknown, String detail) {}
}
