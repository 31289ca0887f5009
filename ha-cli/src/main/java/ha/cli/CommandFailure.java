package ha.cli;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.RefusalCode;
import ha.model.message.Coded;
import ha.model.message.Fix;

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

  public CommandFailure(RefusalCode code, String message, Fix... fixes) {
    this(code.kind(), code, message, fixes);
  }

  public ApiError error() {
    return error;
  }
}
