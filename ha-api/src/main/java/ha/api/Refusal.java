package ha.api;

import ha.model.message.Coded;
import ha.model.message.Fix;

/** Aborts a request with an {@link ApiError} for the caller. */
public final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;
  private final transient ApiError error;

  public Refusal(RefusalCode code, String message, Fix... fixes) {
    this(code.kind(), code, message, fixes);
  }

  public Refusal(ApiError error) {
    super(error.message(), null, false, false);
    this.error = error;
  }

  public Refusal(ApiError.Kind kind, Coded code, String message, Fix... fixes) {
    this(ApiError.of(kind, code, message, fixes));
  }

  public static Refusal invalid(String message, String advice) {
    return new Refusal(RequestError.INVALID_ARGUMENT, message, Fix.advice(advice));
  }

  public ApiError error() {
    return error;
  }
}
