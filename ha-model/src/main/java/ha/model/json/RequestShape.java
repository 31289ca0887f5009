package ha.model.json;

import ha.model.ClosestName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;

/**
 * Checks a client's request against the schema that {@link JsonSchemas#ofRequest} publishes. {@link
 * Json} alone would ignore a misspelled field, and read a missing boolean as false.
 *
 * <p>Jackson's strict modes are no substitute: they report the missing field instead of the
 * misspelled one, refuse the computed fields that we write ourselves, and quote values, which may
 * be secrets. This class reads tokens, because a tree of a large request would not fit into the
 * heap.
 */
public final class RequestShape {
  private static final String TYPE = "type";
  private static final int LONGEST_QUOTE = 64;

  private record FieldShape(JavaType type, boolean required) {}

  private static final ClassValue<Map<String, FieldShape>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Map<String, FieldShape> computeValue(Class<?> record) {
          Map<String, FieldShape> fields = new LinkedHashMap<>();
          if (SealedTypes.sealedRoot(record) != null) {
            fields.put(TYPE, new FieldShape(Json.MAPPER.constructType(String.class), true));
          }
          for (BeanProperty field : JsonSchemas.properties(record)) {
            boolean required = JsonSchemas.isRequired(record, field, true);
            fields.put(field.getName(), new FieldShape(field.getType(), required));
          }
          return fields;
        }
      };

  private final byte[] json;
  private final JsonParser in;

  private RequestShape(byte[] json, JsonParser in) {
    this.json = json;
    this.in = in;
  }

  /**
   * Checks the names and types of all fields. An optional field may be null.
   *
   * @throws IllegalArgumentException with the path of the first wrong field
   */
  public static void check(byte[] json, Class<?> type) {
    try (JsonParser in = Json.MAPPER.createParser(json)) {
      in.nextToken();
      new RequestShape(json, in).value(Json.MAPPER.constructType(type), "");
      if (in.nextToken() != null) {
        throw new IllegalArgumentException("the request has more text after its JSON object");
      }
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      throw new IllegalArgumentException(
          "the request is not valid JSON"
              + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()));
    }
  }

  /** The error for a name that is not in {@code known}. {@code subject} names what is unknown. */
  public static IllegalArgumentException unknown(
      String subject, String name, Collection<String> known) {
    String valid = known.isEmpty() ? "none is allowed" : "expected " + String.join(", ", known);
    return new IllegalArgumentException(
        "unknown "
            + subject
            + "; "
            + ClosestName.to(name, known)
                .map(near -> "did you mean '" + near + "'?")
                .orElse(valid));
  }

  private void value(JavaType type, String path) {
    Class<?> raw = JsonSchemas.serializedAs(type.getRawClass());
    if (raw == Optional.class) {
      if (!in.hasToken(JsonToken.VALUE_NULL)) {
        value(type.getContentType(), path);
      }
    } else if (raw == Boolean.class) {
      expect(
          in.hasToken(JsonToken.VALUE_TRUE) || in.hasToken(JsonToken.VALUE_FALSE),
          path,
          "true or false");
    } else if (raw == Integer.class || raw == Long.class) {
      expect(isNumber() && in.getDoubleValue() % 1 == 0, path, "an integer");
    } else if (raw == Double.class) {
      expect(isNumber(), path, "a number");
    } else if (raw == String.class) {
      expect(in.hasToken(JsonToken.VALUE_STRING), path, "a string");
    } else if (raw == Instant.class || raw == Duration.class) {
      time(raw, path);
    } else if (raw.isEnum()) {
      constant(raw, path);
    } else if (type.isCollectionLikeType()) {
      expect(in.hasToken(JsonToken.START_ARRAY), path, "an array");
      for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
        value(type.getContentType(), path + "[" + i + "]");
      }
    } else if (raw == Object.class) {
      in.skipChildren();
    } else {
      expect(in.hasToken(JsonToken.START_OBJECT), path, "a JSON object");
      if (type.isMapLikeType()) {
        entries(type.getContentType(), path);
      } else {
        fields(FIELDS.get(raw.isSealed() ? variant(raw, path) : raw), path);
      }
    }
  }

  private boolean isNumber() {
    return in.currentToken().isNumeric();
  }

  /** Jackson would read an empty string as an absent value, and thus as "no time limit". */
  private void time(Class<?> type, String path) {
    String expected =
        "a string in the format of ISO 8601, such as "
            + (type == Duration.class ? "PT10S" : "2027-01-31T12:00:00Z");
    expect(in.hasToken(JsonToken.VALUE_STRING) && !in.getString().isBlank(), path, expected);
    try {
      var _ = Json.MAPPER.convertValue(in.getString(), type);
    } catch (JacksonException e) {
      expect(false, path, expected);
    }
  }

  private void constant(Class<?> type, String path) {
    expect(in.hasToken(JsonToken.VALUE_STRING), path, "a string");
    requireConstant(type, in.getString(), "field '" + path + "'");
  }

  /** {@code place} names the field or parameter that has the value. */
  public static void requireConstant(Class<?> type, String value, String place) {
    List<String> known = Stream.of(type.getEnumConstants()).map(Object::toString).toList();
    if (!known.contains(value)) {
      throw unknown("value in " + place, value, known);
    }
  }

  private void entries(JavaType values, String path) {
    Set<String> seen = new HashSet<>();
    while (in.nextToken() != JsonToken.END_OBJECT) {
      value(values, enter(seen, path));
    }
  }

  private void fields(Map<String, FieldShape> known, String path) {
    Set<String> seen = new HashSet<>();
    while (in.nextToken() != JsonToken.END_OBJECT) {
      String name = in.currentName();
      String inner = enter(seen, path);
      FieldShape field = known.get(name);
      if (field == null) {
        throw unknown("field '" + inner + "'", name, known.keySet());
      } else if (field.required() || !in.hasToken(JsonToken.VALUE_NULL)) {
        value(field.type(), inner);
      }
    }
    known.forEach((name, field) -> {
      if (field.required() && !seen.contains(name)) {
        throw missing(path, name);
      }
    });
  }

  /** Moves from a name to its value, and returns the value's path. */
  private String enter(Set<String> seen, String parent) {
    String path = path(parent, in.currentName());
    if (!seen.add(in.currentName())) {
      throw new IllegalArgumentException("field '" + path + "' is given twice");
    }
    in.nextToken();
    return path;
  }

  /** Reads ahead, because the type need not be the object's first field. */
  private Class<?> variant(Class<?> sealed, String path) {
    Map<String, Class<?>> variants = new LinkedHashMap<>();
    JsonSchemas.variants(sealed).forEach(one -> variants.put(SealedTypes.nameOf(one), one));
    int start = (int) in.currentTokenLocation().getByteOffset();
    try (JsonParser ahead = Json.MAPPER.createParser(json, start, json.length - start)) {
      ahead.nextToken();
      while (ahead.nextToken() != JsonToken.END_OBJECT) {
        ahead.nextToken();
        if (ahead.currentName().equals(TYPE)) {
          String name = ahead.getString();
          Class<?> variant = variants.get(name);
          if (variant == null) {
            throw unknown("value in field '" + path(path, TYPE) + "'", name, variants.keySet());
          }
          return variant;
        }
        ahead.skipChildren();
      }
    } catch (JacksonException e) {
      in.skipChildren(); // Throws the same error, with its position in the whole request.
      throw e;
    }
    throw missing(path, TYPE);
  }

  private static String path(String parent, String name) {
    String quoted = name.length() > LONGEST_QUOTE ? name.substring(0, LONGEST_QUOTE) + "..." : name;
    return parent.isEmpty() ? quoted : parent + "." + quoted;
  }

  private static IllegalArgumentException missing(String parent, String name) {
    return new IllegalArgumentException(
        "the required field '" + path(parent, name) + "' is missing");
  }

  private static void expect(boolean matches, String path, String expected) {
    if (!matches) {
      throw new IllegalArgumentException(
          (path.isEmpty() ? "the request" : "field '" + path + "'") + " must be " + expected);
    }
  }
}
