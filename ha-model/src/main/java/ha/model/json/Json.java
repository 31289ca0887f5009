package ha.model.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import ha.model.limit.LimitExceededException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MutableConfigOverride;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes records as JSON. Thread-safe.
 *
 * <p>Names, terms, incarnations and scores are plain values; times are ISO 8601; a sealed interface
 * is told apart by {@code "type"}, the record's simple name. Only the permitted subtypes can be
 * read, so no document chooses a class.
 */
public final class Json {
  static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(PlainValues.module())
          .addModule(RecordConstructors.module())
          .withConfigOverride(List.class, Json::emptyIfAbsent)
          .withConfigOverride(SortedMap.class, Json::emptyIfAbsent)
          .annotationIntrospector(new SealedTypes())
          .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
          .build();

  private Json() {}

  /** Reads a missing collection as empty, because older versions do not write newer fields. */
  private static void emptyIfAbsent(MutableConfigOverride override) {
    override.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
  }

  /** {@code value} as compact JSON in UTF-8. */
  public static byte[] bytes(Object value) {
    return MAPPER.writeValueAsBytes(value);
  }

  /** {@code value} as compact JSON. */
  public static String text(Object value) {
    return MAPPER.writeValueAsString(value);
  }

  /** {@code value} as indented JSON. */
  public static String pretty(Object value) {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value);
  }

  /**
   * Reads one value.
   *
   * @throws IllegalArgumentException if {@code json} is not JSON of that type; the message says
   *     where
   */
  public static <T> T read(byte[] json, Class<T> type) {
    try {
      T value = MAPPER.readValue(json, type);
      if (value == null) {
        throw new IllegalArgumentException("not a JSON " + type.getSimpleName() + ": null");
      }
      return value;
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "not a JSON " + type.getSimpleName() + ": " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Checks the number of values without decoding them. The objects for a document of many short
   * values need far more memory than its text.
   *
   * @throws LimitExceededException if there are more than {@code maximum}
   */
  public static void requireValuesAtMost(byte[] json, int maximum) {
    if (json.length <= maximum) {
      return;
    }
    int values = 0;
    boolean inString = false;
    for (int i = 0; i < json.length; i++) {
      byte next = json[i];
      if (next == '"') {
        inString = !inString;
      } else if (inString && next == '\\') {
        i++;
      } else if (!inString && (next == ',' || next == '[' || next == '{')) {
        values++;
      }
    }
    // Jackson would take a zero byte as a sign of UTF-16, in which this count is wrong.
    if (json[0] == 0 || json[1] == 0 || json[2] == 0 || json[3] == 0) {
      throw new IllegalArgumentException("the JSON text is not encoded in UTF-8");
    }
    if (values > maximum) {
      throw new LimitExceededException(
          "the JSON text has " + values + " values; the maximum is " + maximum);
    }
  }

  /** As {@link #read(byte[], Class)}. */
  public static <T> T read(String json, Class<T> type) {
    return read(json.getBytes(StandardCharsets.UTF_8), type);
  }

  /** Reads an array of values. */
  public static <T> List<T> readList(byte[] json, Class<T> type) {
    try {
      return MAPPER.readValue(
          json, MAPPER.getTypeFactory().constructCollectionType(List.class, type));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "not a JSON list of " + type.getSimpleName() + ": " + e.getOriginalMessage(), e);
    }
  }
}
