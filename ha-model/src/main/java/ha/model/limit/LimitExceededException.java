package ha.model.limit;

/** Input is well-formed, but beyond a limit. The message names the field and the limit. */
public final class LimitExceededException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public LimitExceededException(String message) {
    super(message);
  }
}
