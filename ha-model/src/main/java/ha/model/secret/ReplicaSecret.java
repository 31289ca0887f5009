package ha.model.secret;

import ha.model.NodeName;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The secret with which the two DRBD replicas of a volume authenticate each other. Both servers
 * derive it from their node keys, so it is never sent, and no log stores it.
 */
public record ReplicaSecret(String value) {
  public static final String ALGORITHM = "sha256";

  private static final String PREFIX = "had1-";

  /** DRBD stores at most 63 characters. */
  private static final int DIGITS = 56;

  /** A secret of ours, or what a shortened message has left of it. */
  private static final Pattern OWN = Pattern.compile(PREFIX + "[0-9a-f]{4,}");

  private static final Pattern ARGUMENT = Pattern.compile("(?<=--shared-secret=)[^\\s']+");

  /** Empty if the peer's node key is unknown. */
  public static Optional<ReplicaSecret> derive(PairTags tags, NodeName peer, String volumeId) {
    return tags.tag(peer, "ha drbd v1 secret " + volumeId)
        .map(tag -> new ReplicaSecret(PREFIX + tag.substring(0, DIGITS)));
  }

  /** The derived secret in a DRBD configuration. */
  public static Optional<ReplicaSecret> in(String text) {
    return OWN.matcher(text)
        .results()
        .map(match -> new ReplicaSecret(match.group()))
        .filter(secret -> secret.value.length() == PREFIX.length() + DIGITS)
        .findFirst();
  }

  /** drbdadm quotes the command that has failed, and the word that it cannot parse. */
  public static String masked(String output) {
    String known = OWN.matcher(output).replaceAll(SecretMasking.MASK);
    return ARGUMENT.matcher(known).replaceAll(SecretMasking.MASK);
  }

  @Override
  public String toString() {
    return SecretMasking.MASK;
  }
}
