package ha.agents;

/**
 * The result of an agent's operation. A state that cannot be determined is {@link Unknown}, never
 * {@link NotRunning}.
 *
 * <p>{@link OcfCodes} maps these to and from the exit codes of the OCF standard.
 */
public sealed interface AgentResult {
  /** Success. For a monitor, the resource is active and not promoted. */
  AgentResult OK = new Ok(false);

  /** Active in the promoted role. */
  AgentResult PROMOTED = new Promoted(false);

  /** Cleanly stopped, with no reason text. */
  AgentResult NOT_RUNNING = new NotRunning("");

  /** The agent's explanation; may be empty. */
  String reason();

  /**
   * The operation succeeded. For a monitor, the resource is active and not promoted.
   *
   * @param degraded the resource works, but is impaired or likely to fail soon
   * @param reason why it is degraded, if known
   */
  record Ok(boolean degraded, String reason) implements AgentResult {
    public Ok(boolean degraded) {
      this(degraded, "");
    }
  }

  /** Active in the promoted role; the parameters are those of {@link Ok}. */
  record Promoted(boolean degraded, String reason) implements AgentResult {
    public Promoted(boolean degraded) {
      this(degraded, "");
    }
  }

  /** Known to be inactive. */
  record NotRunning(String reason) implements AgentResult {}

  /**
   * The operation failed, or the resource is broken.
   *
   * @param code the agent's own exit code if it has one, otherwise the code of {@code kind}
   */
  record Failed(Kind kind, int code, String reason) implements AgentResult {
    public Failed(Kind kind, String reason) {
      this(kind, kind.code(), reason);
    }
  }

  /** The deadline passed, and all programs that the agent ran for the operation were killed. */
  record TimedOut(String reason) implements AgentResult {}

  /** The agent cannot tell what state the resource is in. */
  record Unknown(String reason) implements AgentResult {}

  /** A generic failure. */
  static Failed failed(String reason) {
    return new Failed(Kind.GENERIC, reason);
  }

  /** A failure caused by a parameter that is invalid on this node. */
  static Failed invalid(String reason) {
    return new Failed(Kind.INVALID_PARAMETER, reason);
  }

  /** The result of an unsupported operation. */
  static Failed unimplemented(Operation operation) {
    return new Failed(
        Kind.UNIMPLEMENTED, "the agent has no operation '" + operation.wireName() + "'");
  }

  /** A part of an operation. */
  @FunctionalInterface
  interface Part {
    AgentResult run() throws InterruptedException;
  }

  /** Runs the parts in order until one does not succeed. Returns the last result. */
  static AgentResult inOrder(Part... parts) throws InterruptedException {
    AgentResult result = OK;
    for (int i = 0; i < parts.length && result instanceof Ok; i++) {
      result = parts[i].run();
    }
    return result;
  }

  /** The category of a failure, which determines the recovery. */
  enum Kind {
    GENERIC(1),
    /** A parameter is invalid on this node, but may be valid on another. */
    INVALID_PARAMETER(2),
    UNIMPLEMENTED(3),
    INSUFFICIENT_PRIVILEGE(4),
    /** A prerequisite is missing on this node. */
    NOT_INSTALLED(5),
    /** The parameters are invalid on every node. */
    NOT_CONFIGURED(6),
    /** Broken in the promoted role. */
    PROMOTED(9);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    /** The OCF exit code. */
    public int code() {
      return code;
    }
  }
}
