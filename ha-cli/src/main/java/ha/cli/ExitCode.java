package ha.cli;

/** The exit codes of {@code hactl}. */
public final class ExitCode {
  public static final int OK = 0;
  public static final int FAILED = 1;
  public static final int USAGE = 2;

  /** A check ran, and its condition is false. */
  public static final int CONDITION_FALSE = 3;

  public static final int NO_QUORUM = 4;
  public static final int REFUSED = 5;

  private ExitCode() {}
}
