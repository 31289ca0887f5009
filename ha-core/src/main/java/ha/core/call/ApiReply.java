package ha.core.call;

import ha.api.ApiError;
import ha.api.ApiJson;
import ha.api.Refusal;
import ha.api.RefusalCode;
import ha.api.RequestError;
import ha.model.json.Json;
import ha.model.message.Coded;
import ha.model.message.Fix;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Answer to an {@link ApiCall}.
 *
 * @param status the HTTP status code
 * @param body JSON
 */
public record ApiReply(int status, String body) {
  private static final int OK = 200;

  /** A successful reply. */
  public static ApiReply ok(Object answer) {
    return new ApiReply(OK, Json.text(answer));
  }

  /** An error reply. */
  public static ApiReply failed(ApiError error) {
    return new ApiReply(error.kind().httpStatus(), Json.text(error));
  }

  public static ApiReply failed(RefusalCode code, String message, Fix... fixes) {
    return failed(ApiError.of(code, message, fixes));
  }

  public static ApiReply failed(ApiError.Kind kind, Coded code, String message, Fix... fixes) {
    return failed(ApiError.of(kind, code, message, fixes));
  }

  /** The answer to a call whose query or body cannot be read. */
  public static ApiReply malformed(IllegalArgumentException why) {
    return failed(
        ApiError.Kind.USAGE,
        RequestError.MALFORMED_REQUEST,
        String.valueOf(why.getMessage()),
        Fix.advice("see docs/reference/api.md"));
  }

  public boolean succeeded() {
    return status == OK;
  }

  /** Returns the answer, or throws the error. */
  public <T> T orThrow(Class<T> type) throws Refusal {
    if (!succeeded()) {
      throw new Refusal(read(ApiError.class));
    }
    return read(type);
  }

  /**
   * Parses the body.
   *
   * @throws IllegalArgumentException if it is not of that type
   */
  public <T> T read(Class<T> type) {
    return ApiJson.read(body.getBytes(StandardCharsets.UTF_8), type);
  }

  /** Passes on either the answer or the error. */
  public <T> void deliver(Class<T> type, Consumer<T> answer, Consumer<ApiError> error) {
    if (succeeded()) {
      answer.accept(read(type));
    } else {
      error.accept(read(ApiError.class));
    }
  }
}
