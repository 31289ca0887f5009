package ha.membership.links;

import java.time.Duration;

/**
 * Discovers the path MTU from probes and the peer's reports, in the style of RFC 8899. Tunnels and
 * switches can drop large packets silently, so the search relies only on reported arrivals. It
 * performs no I/O. Sizes are bytes of UDP payload.
 */
final class PathMtu {
  /** The size that every path is assumed to carry. IPv4 and IPv6 both require more. */
  static final int MIN_MTU = 500;

  /** With 30% packet loss, the chance that all of these probes are lost is 1 in 15,000. */
  private static final int MAX_ATTEMPTS = 8;

  /** The interval for checking whether a reduced MTU has grown. */
  private static final long AGAIN_NANOS = Duration.ofSeconds(10).toNanos();

  private int whole;

  /** The largest size known to arrive. Initially the maximum is assumed. */
  private int passes;

  /** The smallest size known to be dropped. */
  private int fails;

  private int trying;
  private int unanswered;
  private long againNanos;

  /** {@code whole} is the maximum packet size. */
  PathMtu(int whole, long nowNanos) {
    this.whole = whole;
    this.passes = whole;
    this.fails = whole + 1;
    this.trying = whole;
    this.againNanos = nowNanos;
  }

  /** Changes the maximum packet size. A known limit below it remains. */
  void resize(int maximum) {
    if (maximum == whole) {
      return;
    }
    if (isWhole() || passes >= maximum) {
      passes = maximum;
      fails = maximum + 1;
      trying = maximum;
      unanswered = 0;
    } else {
      fails = Math.min(fails, maximum + 1);
      trying = Math.min(trying, maximum);
    }
    whole = maximum;
  }

  /** The current packet size limit. */
  int passes() {
    return passes;
  }

  boolean isWhole() {
    return passes == whole;
  }

  /** Whether the path has a reduced MTU whose exact value is known. */
  boolean isMeasured() {
    return !isWhole() && fails == passes + 1;
  }

  /** Whether a search is in progress, which needs more frequent probes. */
  boolean isSearching() {
    return trying != passes || unanswered > 1;
  }

  /** The size of the probe that is sent now. */
  int probe(long nowNanos) {
    if (!isWhole() && !isSearching() && nowNanos - againNanos > AGAIN_NANOS) {
      againNanos = nowNanos;
      trying = passes + 1;
      unanswered = 0;
    }
    unanswered++;
    return trying;
  }

  /** Handles the peer's report of the largest packet that it received recently. */
  void arrived(int longest) {
    if (longest >= trying) {
      passes = Math.min(longest, whole);
      fails = passes < fails ? fails : whole + 1;
    } else if (unanswered > MAX_ATTEMPTS) {
      fails = trying;
      passes = passes < fails ? passes : Math.clamp(longest, MIN_MTU, Math.max(MIN_MTU, fails - 1));
    } else {
      return;
    }
    trying = fails - passes > 1 ? passes + (fails - passes) / 2 : passes;
    unanswered = 0;
  }

  /** Discards unanswered probes while the link is down, because size did not cause their loss. */
  void silent() {
    unanswered = 0;
  }
}
