package ha.core;

import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.json.Json;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * Generates JSON for any record type by reflection. Most values are ordinary, so that a request
 * gets far enough for its few extreme values to matter.
 */
final class ExtremeJson {
  /** Each is a JSON value, and of the wrong type for most fields. */
  private static final List<String> WRONG =
      words("null true 0 -1 1e999 1e-999999999 0.5 \"\" [] {} [null] [[]] {\"type\":\"x\"}");

  private static final List<String> NUMBERS =
      words(
          "-1 2147483647 -2147483648 2147483648 4611686018427387903 -4611686018427387903"
              + " 9223372036854775807 -9223372036854775808 99999999999999999999");

  private static final List<String> TIMES =
      words(
          "+300000000-01-01T00:00:00Z +1000000000-12-31T23:59:59.999999999Z"
              + " -1000000000-01-01T00:00:00Z 0001-01-01T00:00:00Z 1970-01-01T00:00:00Z"
              + " 2199-12-31T23:59:59.999999999Z 2400-01-01T00:00:00Z 9999-12-31T00:00:00Z");

  private static final List<String> DURATIONS =
      words(
          "-P110000D P110000D -PT0.000000001S PT0.000000001S P3650D PT9223372036854775807S"
              + " PT-9223372036854775808S");

  private static final List<String> ODD_TEXTS =
      words("\\u0000 \\ud800 \\udc00x \\n \\\" \\\\ %s%n $1 {0} \\u001b[2J 😀 ../.. @ / : . 9");

  private final Random random;
  private final Supplier<String> configurations;

  /**
   * @param configurations supplies the values of fields named {@code yaml}
   */
  ExtremeJson(Random random, Supplier<String> configurations) {
    this.random = random;
    this.configurations = configurations;
  }

  static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  /** A request body, sometimes truncated. */
  String body(Class<?> type) {
    String json = value(type, "");
    return oneIn(100) ? json.substring(0, random.nextInt(json.length())) : json;
  }

  /** The components of a record as a query string. */
  String query(Class<?> type) {
    StringJoiner query = new StringJoiner("&");
    for (RecordComponent component : type.getRecordComponents()) {
      String json = value(component.getGenericType(), component.getName());
      if (!json.equals("null")) {
        String text = json.startsWith("\"") ? Json.read(json, String.class) : json;
        query.add(component.getName() + "=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
      }
    }
    return oneIn(50) ? query + any(words("% %zz & = &node &=& &x=1")) : query.toString();
  }

  private String value(Type type, String field) {
    if (oneIn(100)) {
      return any(WRONG);
    }
    if (type instanceof ParameterizedType generic) {
      return container(generic, field);
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isEnum()) {
      return Json.text(any(List.of(raw.getEnumConstants())));
    }
    if (raw.isSealed()) {
      Class<?> variant = any(List.of(raw.getPermittedSubclasses()));
      return variant.isSealed()
          ? value(variant, field)
          : object(variant, new StringJoiner(",").add(typeProperty(variant)));
    }
    return scalar(raw, field).orElseGet(() -> object(raw, new StringJoiner(",")));
  }

  private static String typeProperty(Class<?> variant) {
    return "\"type\":\"" + variant.getSimpleName() + "\"";
  }

  private String object(Class<?> type, StringJoiner fields) {
    if (!type.isRecord()) {
      throw new AssertionError(type + " needs a generator here, and bounds in FieldBounds");
    }
    for (RecordComponent component : type.getRecordComponents()) {
      String name = component.getName();
      fields.add("\"" + name + "\":" + value(component.getGenericType(), name));
    }
    return "{" + fields + "}";
  }

  private String container(ParameterizedType type, String field) {
    Class<?> raw = (Class<?>) type.getRawType();
    Type[] arguments = type.getActualTypeArguments();
    if (raw == Optional.class) {
      return random.nextBoolean() ? "null" : value(arguments[0], field);
    }
    boolean map = raw == SortedMap.class;
    if (!map && !Collection.class.isAssignableFrom(raw)) {
      throw new AssertionError(type + " needs a generator here, and bounds in FieldBounds");
    }
    StringJoiner all = map ? new StringJoiner(",", "{", "}") : new StringJoiner(",", "[", "]");
    for (int i = random.nextInt(3); i > 0; i--) {
      String key = map ? scalar((Class<?>) arguments[0], "").orElseThrow() + ":" : "";
      String element = key + value(arguments[arguments.length - 1], field);
      int copies = element.length() < 20 && oneIn(100) ? any(List.of(1000, 10_001)) : 1;
      all.add((element + ",").repeat(copies - 1) + element);
    }
    return all.toString();
  }

  private Optional<String> scalar(Class<?> type, String field) {
    if (List.of(long.class, Long.class, int.class, Integer.class, Term.class, Incarnation.class)
        .contains(type)) {
      return Optional.of(oneIn(3) ? any(NUMBERS) : Integer.toString(random.nextInt(3)));
    }
    if (type == boolean.class || type == Boolean.class) {
      return Optional.of(Boolean.toString(random.nextBoolean()));
    }
    if (type == String.class && field.equals("yaml")) {
      return Optional.of(Json.text(configurations.get()));
    }
    return string(type).map(text -> "\"" + text + "\"");
  }

  private Optional<String> string(Class<?> type) {
    if (type == Instant.class) {
      return Optional.of(
          oneIn(2) ? any(TIMES) : "2026-01-01T00:00:" + (10 + random.nextInt(50)) + "Z");
    } else if (type == Duration.class) {
      return Optional.of(oneIn(2) ? any(DURATIONS) : any(words("PT0S PT1S PT10S")));
    } else if (type == NodeName.class) {
      return Optional.of(text("alice bob carol zoe", 10));
    } else if (type == ResourceId.class) {
      return Optional.of(text("web ip site disk disk:0 disk:99999999999 ping alice none", 10));
    } else if (type == DeviceId.class) {
      return Optional.of(text("pdu none", 10));
    }
    return type == String.class
        ? Optional.of(text("t r0 because 1.0 1.999999999999999999s maintenance", 4))
        : Optional.empty();
  }

  private String text(String ordinary, int oddOneIn) {
    if (!oneIn(oddOneIn)) {
      return any(words(ordinary));
    }
    int length = oneIn(200) ? 1_200_000 : any(List.of(0, 1, 1, 63, 255, 1000, 1001, 4096, 9000));
    return (random.nextBoolean() ? "x" : any(ODD_TEXTS)).repeat(length);
  }
}
