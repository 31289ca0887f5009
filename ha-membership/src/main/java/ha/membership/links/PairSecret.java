package ha.membership.links;

import java.util.Optional;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** What this node and one peer have in common and nobody else, and the sessions' keys from it. */
final class PairSecret {
  final NodeKey theirs;
  private final NodeKey ours;
  private final SecretKey secret;

  /** Of our newest session; under the sender's lock. */
  private @Nullable SecretKey sealing;

  private Salt sealingSalt = Salt.NONE;

  private PairSecret(NodeKey ours, NodeKey theirs, SecretKey secret) {
    this.ours = ours;
    this.theirs = theirs;
    this.secret = secret;
  }

  /** Empty if {@code theirs} is a key with which no secret can be had. */
  static Optional<PairSecret> of(PrivateNodeKey own, NodeKey theirs) {
    return own.with(theirs).map(secret -> new PairSecret(own.shown(), theirs, secret));
  }

  /** The key with which our session seals for the peer. */
  SecretKey sealing(KeyRing.Key root, Salt salt) {
    if (sealing == null || !salt.equals(sealingSalt)) {
      sealing = root.session(salt, secret, ours, theirs);
      sealingSalt = salt;
    }
    return sealing;
  }

  /** The key with which a session of the peer seals for us. */
  SecretKey opening(KeyRing.Key root, Salt salt) {
    return root.session(salt, secret, theirs, ours);
  }
}
