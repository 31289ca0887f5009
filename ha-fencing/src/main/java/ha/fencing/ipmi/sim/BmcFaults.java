package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.CipherSuite;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The faults of a simulated BMC. Do not modify an instance that is in use; replace it instead. */
public final class BmcFaults {
  /** A BMC without fault. */
  public static final BmcFaults NONE = new BmcFaults();

  /** An answer that some BMCs give with an unusual code. */
  public enum Reply {
    /** The response to an Open Session request with an unsupported cipher suite. */
    SUITE_REFUSED,
    /** The response to a privilege request, which is then refused for every account. */
    PRIVILEGE_REFUSED,
    /** The response to a power query, which then contains no power state. */
    POWER_STATE,
    /** The response to a power-off, which is still executed. */
    POWER_DOWN
  }

  /** Answers nothing. */
  public boolean dead;

  /** The packet loss in each direction, from 0 to 100. */
  public int lossPercent;

  /** Answers everything twice. */
  public boolean duplicate;

  /** The delay of every response. */
  public Duration replyDelay = Duration.ZERO;

  /** How long each chassis command blocks the whole BMC. */
  public Duration commandTime = Duration.ZERO;

  /** Ignores requests for sensors and their records. */
  public boolean sensorsHang;

  /** Accepts power commands and does nothing. */
  public boolean lying;

  /** The delay between accepting a power-off and cutting the power. */
  public Duration powerDropDelay = Duration.ZERO;

  /** Each further power-off restarts {@link #powerDropDelay}. */
  public boolean restartDrop;

  /** Behaves as if every account had another password. */
  public boolean wrongPassword;

  /** The maximum number of concurrent sessions. */
  public int sessionLimit = 16;

  /** If not 0, chassis control commands fail with this completion code. */
  public int chassisCompletion;

  /** The supported cipher suites. */
  public Set<CipherSuite> suites = EnumSet.allOf(CipherSuite.class);

  /** Executes a repeated packet again, instead of dropping it. */
  public boolean sloppy;

  /** Does not answer presence pings. */
  public boolean pingless;

  /** Sends wrong message checksums within sessions. */
  public boolean badChecksums;

  /** How long the BMC is unreachable after a power-off, as if it shared the host's network port. */
  public Duration silentAfterOff = Duration.ZERO;

  /** Overrides the status codes of specific responses. */
  public Map<Reply, Integer> codes = Map.of();

  private BmcFaults() {}

  /** A BMC with the faults that {@code set} sets. */
  public static BmcFaults of(Consumer<BmcFaults> set) {
    BmcFaults faults = new BmcFaults();
    set.accept(faults);
    return faults;
  }

  /** A BMC that answers nothing. */
  public static BmcFaults deadOne() {
    return of(f -> f.dead = true);
  }

  /** A BMC that accepts power commands and does nothing. */
  public static BmcFaults lyingOne() {
    return of(f -> f.lying = true);
  }

  /** A BMC that gives one answer with that code. */
  public static BmcFaults answering(Reply reply, int code) {
    return of(f -> f.codes = Map.of(reply, code));
  }

  /** The overridden code for the response, or {@code usual}. */
  int code(Reply reply, int usual) {
    return codes.getOrDefault(reply, usual);
  }
}
