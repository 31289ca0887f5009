package ha.fencing.ipmi.wire;

/** Detects replays among the latest 32 sequence numbers of a session. Not thread-safe. */
public final class SequenceWindow {
  private static final int WIDTH = 32;

  private int newest;
  private int seen;

  /** Records an authenticated message's number. Returns false if it is a duplicate or too old. */
  public boolean accept(int sequence) {
    int ahead = sequence - newest;
    if (sequence == 0 || ahead <= -WIDTH) {
      return false;
    }
    if (ahead > 0) {
      seen = ahead >= WIDTH ? 1 : (seen << ahead) | 1;
      newest = sequence;
      return true;
    }
    int bit = 1 << -ahead;
    if ((seen & bit) != 0) {
      return false;
    }
    seen |= bit;
    return true;
  }
}
