package ha.vm;

/** A VM cannot be built as requested. The message gives the reason. */
public final class InvalidVmException extends Exception {
  private static final long serialVersionUID = 1;

  public InvalidVmException(String message) {
    super(message);
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
