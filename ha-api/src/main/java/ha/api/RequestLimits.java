package ha.api;

import ha.model.json.Json;
import ha.model.json.RequestShape;
import ha.model.limit.Bounds;
import ha.model.limit.FieldBounds;
import ha.model.limit.LimitExceededException;
import ha.model.message.Fix;
import java.util.Map;

/** The bounds of every request. The daemon decodes queries and bodies only through this class. */
public final class RequestLimits {
  /** The maximum body size for a viewer. Also the limit for the request line. */
  public static final int SMALL_BYTES = 16 << 10;

  /** The maximum size of any body. The longest configuration file fits, encoded as JSON. */
  public static final int LARGE_BYTES = 2 * Bounds.CONFIGURATION.characters();

  public static final int USUAL_BYTES = 64 << 10;

  /** Limits memory use, because a two-byte JSON value becomes a much larger object. */
  private static final int MAX_VALUES = 1_000_000;

  /** For data that daemons derive from the configuration and send to each other. */
  private static final Bounds DERIVED =
      Bounds.DEFAULT.withCharacters(Bounds.CONFIGURATION.characters()).withElements(100_000);

  public static final FieldBounds FIELDS =
      new FieldBounds(
          Bounds.DEFAULT,
          Map.of(
              "reason",
              Bounds.DEFAULT.withCharacters(1000),
              "until",
              Bounds.EXPIRY,
              "yaml",
              Bounds.CONFIGURATION,
              "vmRecord",
              Bounds.DEFAULT.withCharacters(8192),
              "letter",
              Bounds.DEFAULT.withCharacters(32 << 10),
              "needs",
              DERIVED,
              "byName",
              DERIVED,
              "message",
              DERIVED));

  private RequestLimits() {}

  /** The error for a request that exceeds a limit. */
  public static ApiError error(String message) {
    return ApiError.of(
        RequestError.REQUEST_TOO_LARGE, message, Fix.advice("see Limits in docs/reference/api.md"));
  }

  /** The error for a part of a request that has too many bytes. */
  public static ApiError tooLong(String part, int maximum) {
    return error(part + " is longer than " + maximum + " bytes");
  }

  /**
   * Decodes a request.
   *
   * @throws LimitExceededException if a field is out of bounds
   * @throws IllegalArgumentException if it is not JSON of that type
   */
  public static <T> T read(byte[] json, Class<T> type) {
    Json.requireValuesAtMost(json, MAX_VALUES);
    T request = ApiJson.read(json, type);
    FIELDS.check(request);
    return request;
  }

  /**
   * Decodes a request that a client has sent to this node. Unlike {@link #read}, which also gets
   * the requests of daemons of other versions, it accepts only what the OpenAPI description allows.
   * An empty body has no fields.
   */
  public static <T> T readFromClient(byte[] body, Class<T> type) {
    byte[] json = body.length == 0 ? new byte[] {'{', '}'} : body;
    Json.requireValuesAtMost(json, MAX_VALUES);
    RequestShape.check(json, type);
    return read(json, type);
  }
}
