package ha.fencing.device;

/** How an operation of a fence device ended. */
public enum Cause {
  /** The device powered off or reset the node, and confirmed it. */
  OFF_CONFIRMED(Kind.OFF),
  /** Power was read as off; in a fence, both before and after the power-off. */
  ALREADY_OFF(Kind.OFF),
  /** Power was read as on. */
  ON_CONFIRMED(Kind.DONE),
  /** The check succeeded, but returned no power state. */
  CHECKED(Kind.DONE),
  /** The power-off was accepted, but the power was still on at the deadline. */
  STILL_ON(Kind.ACTED),
  /** The power-on was accepted, but the power was still off at the deadline. */
  STILL_OFF(Kind.ACTED),
  /** The device gave no valid response in time, so no power command was sent. */
  UNREACHABLE(Kind.TRANSIENT),
  /** The password or the BMC key (Kg) is wrong. */
  BAD_PASSWORD(Kind.LASTING),
  /** The device does not know the user. */
  BAD_USER(Kind.LASTING),
  /** The account lacks the required privilege. */
  PRIVILEGE(Kind.LASTING),
  /** Device and client have no allowed cipher suite in common. */
  CIPHER(Kind.LASTING),
  /** The device presents a certificate other than the configured one. */
  CERTIFICATE(Kind.LASTING),
  /** The device responds, but is busy or has no free session. */
  BUSY(Kind.TRANSIENT),
  /** The deadline passed before the operation was finished; the power state is unknown. */
  TIMEOUT(Kind.ACTED),
  /** The configuration or a file that it names cannot be used. */
  BAD_CONFIGURATION(Kind.LASTING),
  /** The operation was canceled before a power command was sent, or was interrupted. */
  CANCELLED(Kind.TRANSIENT),
  /** Any other failure. The result's detail describes it. */
  FAILED(Kind.ACTED);

  private enum Kind {
    OFF,
    DONE,
    ACTED,
    TRANSIENT,
    LASTING
  }

  private final Kind kind;

  Cause(Kind kind) {
    this.kind = kind;
  }

  /** Whether the node's power was read as off. */
  public boolean off() {
    return kind == Kind.OFF;
  }

  public boolean success() {
    return kind == Kind.OFF || kind == Kind.DONE;
  }

  /** For the result of a power-off: whether the command may have reached the device. */
  public boolean mayHaveActed() {
    return kind == Kind.ACTED || this == OFF_CONFIRMED;
  }

  /** Whether an administrator must fix the cause. Quick retries could lock an account. */
  public boolean lasting() {
    return kind == Kind.LASTING;
  }
}
