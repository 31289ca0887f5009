package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.CipherSuite;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * How a simulated BMC misbehaves. May be replaced at any moment, and is not changed once in use.
 */
public final class BmcFaults {
  /** A BMC without fault. */
  public static final BmcFaults NONE = new BmcFaults();

  /** An answer that some BMCs give with an unusual code. */
  public enum Reply {
    /** To an open session request with a suite that is not offered. */
    SUITE_REFUSED,
    /** To a session's demand for a privilege, which is refused then whatever the account has. */
    PRIVILEGE_REFUSED,
    /** To the question for the power state, which is not told then. */
    POWER_STATE,
    /** To a power-down that is carried out nevertheless. */
    POWER_DOWN
  }

  /** Answers nothing. */
  public boolean dead;

  /** Of the datagrams of each direction so many vanish, 0 to 100. */
  public int lossPercent;

  /** Answers everything twice. */
  public boolean duplicate;

  /** Every answer comes so much later. */
  public Duration replyDelay = Duration.ZERO;

  /** Every chassis command blocks the whole BMC for so long. */
  public Duration commandTime = Duration.ZERO;

  /** Ignores requests for sensors and their records. */
  public boolean sensorsHang;

  /** Accepts power commands and does nothing. */
  public boolean lying;

  /** Power changes so long after the command was accepted. */
  public Duration powerDropDelay = Duration.ZERO;

  /** Each further power-down starts {@link #powerDropDelay} anew. */
  public boolean restartDrop;

  /** Behaves as if every account had another password. */
  public boolean wrongPassword;

  /** Most sessions at one time. */
  public int sessionLimit = 16;

  /** Answer to chassis control instead of doing it; 0 to do it. */
  public int chassisCompletion;

  /** Those that are offered. */
  public Set<CipherSuite> suites = EnumSet.allOf(CipherSuite.class);

  /** Executes a repeated datagram again, instead of dropping it. */
  public boolean sloppy;

  /** Does not answer presence pings. */
  public boolean pingless;

  /** Ends its messages within sessions with a wrong checksum. */
  public boolean badChecksums;

  /**
   * Answers nothing for so long after it took the power away, as one does that shares the network
   * port of the host.
   */
  public Duration silentAfterOff = Duration.ZERO;

  /** With which codes it answers other than usual. */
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

  /** The code of an answer. */
  int code(Reply reply, int usual) {
    return codes.getOrDefault(reply, usual);
  }
}
