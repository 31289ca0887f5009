package ha.api;

/**
 * The response to a {@link FencePeerRequest}.
 *
 * @param epoch the epoch of the peer's outdated mark, for polling; 0 for a lock manager
 * @param text the reason, in one sentence
 */
public record FencePeerAnswer(Word word, long epoch, String text) {

  /** Whether the peer can do harm. */
  public enum Word {
    /** It may still write: ask again. */
    WAIT,
    /** Its replica cannot be promoted any more. */
    OUTDATED,
    /** The peer is a member and reports that it runs no lock manager, so it holds no locks. */
    UNLOCKED,
    /** Its node is off. */
    OFF
  }
}
