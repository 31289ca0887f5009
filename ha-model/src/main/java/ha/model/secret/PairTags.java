package ha.model.secret;

import ha.model.NodeName;
import java.util.Optional;

/**
 * Computes values that only this server and one other can compute. They depend on the two node
 * keys, so they survive a rotation of the cluster key, and change when a server is reinstalled.
 */
@FunctionalInterface
public interface PairTags {
  PairTags NONE = (_, _) -> Optional.empty();

  /**
   * The HMAC of a text, as 64 hexadecimal digits. Each use must begin the text with its own label.
   * Empty if the peer's key is unknown, or if the peer is a witness.
   */
  Optional<String> tag(NodeName peer, String text);
}
