package ha.fencing.ipmi;

import ha.fencing.device.Cause;

/** A failed exchange with a BMC. {@link IpmiDevice} reports it as a result. */
final class IpmiFailure extends Exception {
  /** How the caller can recover. */
  enum Recovery {
    /** Do not retry; report the failure. */
    NONE,
    /** Restart the handshake, because the two sides disagree on its state. */
    RESTART,
    /** Restart the handshake after a pause, because the BMC has no free session. */
    WAIT,
    /** The BMC has stopped responding, so the session may have expired. */
    SILENCE
  }

  private final Cause cause;
  private final Recovery remedy;
  private final boolean refused;

  private IpmiFailure(Cause cause, Recovery remedy, boolean refused, String detail) {
    super(detail, null, false, false);
    this.cause = cause;
    this.remedy = remedy;
    this.refused = refused;
  }

  static IpmiFailure ended(Cause cause, String detail) {
    return new IpmiFailure(cause, Recovery.NONE, false, detail);
  }

  static IpmiFailure restart(String detail) {
    return new IpmiFailure(Cause.FAILED, Recovery.RESTART, false, detail);
  }

  static IpmiFailure full(String detail) {
    return new IpmiFailure(Cause.BUSY, Recovery.WAIT, false, detail);
  }

  static IpmiFailure silence(String detail) {
    return new IpmiFailure(Cause.TIMEOUT, Recovery.SILENCE, false, detail);
  }

  /** Returns a copy that is marked as an explicit login refusal. */
  IpmiFailure asRefusal() {
    return new IpmiFailure(cause, remedy, true, detail());
  }

  /** Whether the BMC explicitly refused the login. */
  boolean refused() {
    return refused;
  }

  Cause why() {
    return cause;
  }

  Recovery remedy() {
    return remedy;
  }

  String detail() {
    return String.valueOf(getMessage());
  }
}
