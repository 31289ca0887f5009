package ha.cli;
import ha.model.message.Fix;
import ha.model.message.Coded;

import ha.api.ApiError;
import ha.api.ApiError.Kind;

/** Ends a command; {@link Hactl} shows the error and exits with the code of its kind. */
public final class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ApiError error;

  /** Ends the command with {@code error}. */
  public CommandFailure(ApiError error) {
    super(error.message(), null, false, false);
    this.error = error;
  }

  public CommandFailure(Kind kind, Coded code, String message, Fix... fixes) {
    this(ApiError.of(kind, code, message, fixes));
  }

  /** Ends the command with a sentence and a way out. */
  public CommandFailure(Kind kind, String message, String remedy) {
    this(ApiError.of(kind, message, remedy));
  }

  /** Ends the command with all parts of an {@link ApiError}. */
  public CommandFailure(Kind kind, String message, String where, String expected, String remedy) {
    this(new ApiError(kind, message, where, expected, remedy));
  }

  public ApiError error() {
    return error;
  }
}
