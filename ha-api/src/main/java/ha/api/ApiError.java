package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.message.Code;
import ha.model.message.Coded;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/**
 * Why a request failed.
 *
 * @param message what is wrong, one sentence
 * @param where the object or file position that has the error ({@code resource web}, {@code
 *     ha.yaml:12:3}), or empty
 * @param expected a description of the valid input, or empty
 * @param fixes alternatives, the best one first
 * @param losses for the code {@code loss-not-allowed}: the losses that the request does not permit
 */
public record ApiError(
    Kind kind,
    String message,
    String where,
    String expected,
    Optional<Code> code,
    List<Fix> fixes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ConfigLoss> losses) {
  public ApiError {
    fixes = List.copyOf(fixes);
    losses = List.copyOf(losses);
  }

  public ApiError(
      Kind kind,
      String message,
      String where,
      String expected,
      Optional<Code> code,
      List<Fix> fixes) {
    this(kind, message, where, expected, code, fixes, List.of());
  }

  /** The category of an error. It determines the HTTP status and the exit code of {@code hactl}. */
  public enum Kind {
    /** The request cannot be understood. */
    USAGE(400, 2),
    /** The client has no session and no valid token. Only the console returns this. */
    NO_SESSION(401, 1),
    /** The caller may not do this. */
    DENIED(403, 1),
    /** No such node, resource, device or revision. */
    NOT_FOUND(404, 2),
    /** A concurrent change conflicts with the request. */
    CONFLICT(409, 1),
    /** Refused because it could harm data or a running service. */
    REFUSED(412, 5),
    /** The configuration has errors. */
    INVALID(422, 1),
    /** The client has failed to log in too often. Only the console returns this. */
    TOO_MANY_ATTEMPTS(429, 1),
    /** A bug, or a failed disk write. */
    INTERNAL(500, 1),
    /** No quorum or no leader: nothing can be changed now. */
    NO_QUORUM(503, 4),
    /** The daemon cannot be reached. Only the client creates this. */
    UNREACHABLE(502, 4),
    /** Accepted, but not finished in time. */
    TIMED_OUT(504, 1);

    private final int httpStatus;
    private final int exitCode;

    Kind(int httpStatus, int exitCode) {
      this.httpStatus = httpStatus;
      this.exitCode = exitCode;
    }

    public int httpStatus() {
      return httpStatus;
    }

    /** Exit code of {@code hactl}. */
    public int exitCode() {
      return exitCode;
    }
  }

  public static ApiError of(Kind kind, Coded code, String message, Fix... fixes) {
    List<Fix> all = List.of(fixes);
    return new ApiError(kind, message, "", "", Optional.of(code.code()), all);
  }

  public static ApiError of(RefusalCode code, String message, Fix... fixes) {
    return of(code.kind(), code, message, fixes);
  }

  /** Returns a copy with the error's location and the expected value. Either may be empty. */
  public ApiError at(String place, String valid) {
    return new ApiError(kind, message, place, valid, code, fixes, losses);
  }

  /** The same error, passed on with another message. */
  public ApiError withMessage(String other) {
    return new ApiError(kind, other, where, expected, code, fixes, losses);
  }

  ApiError withLosses(List<ConfigLoss> refused) {
    return new ApiError(kind, message, where, expected, code, fixes, refused);
  }

  /** The fixes as one text. */
  public String remedy() {
    return Fix.text(fixes);
  }

  public boolean is(Coded other) {
    return code.equals(Optional.of(other.code()));
  }

  /** {@code problem} is a sentence such as "jobs are not supported". */
  public static ApiError upgradeRequired(String problem) {
    return of(
        Kind.REFUSED,
        RequestError.UPGRADE_REQUIRED,
        problem + " until every node runs a newer version of the daemon",
        Fix.hactl("upgrade"));
  }
}
