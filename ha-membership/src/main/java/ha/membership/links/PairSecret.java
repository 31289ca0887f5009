package ha.membership.links;

import java.util.Optional;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** The secret that only this node and one peer share, and the session keys derived from it. */
final class PairSecret {
  final NodeKey theirs;
  private final NodeKey ours;
  private final SecretKey secret;

  /** The cached key of the current outgoing session. Guarded by the sender's lock. */
  private @Nullable SecretKey sealing;

  private Salt sealingSalt = Salt.NONE;

  private PairSecret(NodeKey ours, NodeKey theirs, SecretKey secret) {
    this.ours = ours;
    this.theirs = theirs;
    this.secret = secret;
  }

  /** Empty if {@code theirs} is not valid for key agreement. */
  static Optional<PairSecret> of(PrivateNodeKey own, NodeKey theirs) {
    return own.with(theirs).map(secret -> new PairSecret(own.shown(), theirs, secret));
  }

  /** The key that encrypts packets to the peer. */
  SecretKey sealing(KeyRing.Key root, Salt salt) {
    if (sealing == null || !salt.equals(sealingSalt)) {
      sealing = root.session(salt, secret, ours, theirs);
      sealingSalt = salt;
    }
    return sealing;
  }

  /** The key that decrypts packets from the peer. */
  SecretKey opening(KeyRing.Key root, Salt salt) {
    return root.session(salt, secret, theirs, ours);
  }
}
