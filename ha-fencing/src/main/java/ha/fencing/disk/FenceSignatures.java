package ha.fencing.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.secret.PairTags;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Signs and verifies reset messages. Messages are always signed, because older daemons skip the
 * field.
 *
 * @param required false while the cluster may have a daemon that does not sign
 */
public record FenceSignatures(PairTags tags, BooleanSupplier required) {
  /** For a program that has no node key, and therefore obeys no message. */
  public static final FenceSignatures NONE = new FenceSignatures(PairTags.NONE, () -> true);

  Optional<String> sign(NodeName self, NodeName target, Incarnation incarnation) {
    return tags.tag(target, text(self, target, incarnation));
  }

  /** Whether this node must obey a reset message in its own slot. */
  boolean accepts(DiskMessage message) {
    if (!required.getAsBoolean()) {
      return true;
    }
    NodeName sender;
    try {
      sender = new NodeName(message.from());
    } catch (IllegalArgumentException e) {
      return false;
    }
    byte[] given = message.signature().orElse("").getBytes(UTF_8);
    return tags.tag(sender, text(sender, message.node(), message.incarnation()))
        .filter(expected -> MessageDigest.isEqual(expected.getBytes(UTF_8), given))
        .isPresent();
  }

  private static String text(NodeName sender, NodeName target, Incarnation incarnation) {
    return "ha fence v1 reset " + sender + " " + target + " " + incarnation;
  }
}
