package ha.membership.links;

/** A token bucket whose burst size equals its rate per second. */
final class RateLimit {
  private final int perSecond;
  private double left;
  private long lastNanos;

  RateLimit(int perSecond) {
    this.perSecond = perSecond;
    this.left = perSecond;
  }

  boolean take(long now) {
    if (lastNanos != 0) {
      left = Math.min(perSecond, left + (now - lastNanos) * 1e-9 * perSecond);
    }
    lastNanos = now;
    if (left < 1) {
      return false;
    }
    left--;
    return true;
  }
}
