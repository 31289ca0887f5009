package ha.api;

import ha.model.json.Json;
import ha.model.json.RequestShape;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts between the records of {@link Queries} and URL query strings. */
public final class QueryString {
  private QueryString() {}

  /** {@code query}'s components that are set, joined by {@code &}; empty if none is. */
  public static String of(Record query) {
    // Without Jackson, whose serializers would slow down the start of every query of hactl.
    List<String> parts = new ArrayList<>();
    for (RecordComponent parameter : query.getClass().getRecordComponents()) {
      Object value = ApiJson.get(parameter.getAccessor(), query);
      Optional<?> given =
          value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
      given.ifPresent(set ->
          parts.add(
              parameter.getName()
                  + "="
                  + URLEncoder.encode(set.toString(), StandardCharsets.UTF_8)));
    }
    return String.join("&", parts);
  }

  /**
   * Reads the raw (still encoded) query string; empty for none.
   *
   * @throws IllegalArgumentException if a parameter is unknown, repeated, missing, not of its type
   *     or out of bounds
   */
  public static <Q extends Record> Q read(String raw, Class<Q> type) {
    List<String> known =
        Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList();
    Map<String, String> values = new LinkedHashMap<>();
    for (String part : raw.isEmpty() ? new String[0] : raw.split("&")) {
      int equals = part.indexOf('=');
      String name = decode(equals < 0 ? part : part.substring(0, equals));
      if (!known.contains(name)) {
        throw RequestShape.unknown("query parameter '" + name + "'", name, known);
      } else if (values.put(name, equals < 0 ? "" : decode(part.substring(equals + 1))) != null) {
        throw new IllegalArgumentException("query parameter '" + name + "' is given twice");
      }
    }
    for (RecordComponent parameter : type.getRecordComponents()) {
      if (parameter.getType() != Optional.class && !values.containsKey(parameter.getName())) {
        throw new IllegalArgumentException(
            "the required query parameter '" + parameter.getName() + "' is missing");
      }
      Type value =
          parameter.getGenericType() instanceof ParameterizedType optional
              ? optional.getActualTypeArguments()[0]
              : parameter.getType();
      String given = values.get(parameter.getName());
      if (given != null && value instanceof Class<?> choice && choice.isEnum()) {
        RequestShape.requireConstant(
            choice, given, "query parameter '" + parameter.getName() + "'");
      }
    }
    return RequestLimits.read(Json.bytes(values), type);
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }
}
