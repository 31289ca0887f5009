package ha.model.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

/**
 * Derives JSON Schemas (draft 2020-12) for the output of {@link Json}. Jackson supplies the
 * properties, so renamed and computed ones are included. Not thread-safe.
 */
public final class JsonSchemas {
  private static final Map<Class<?>, Map<String, Object>> SCALARS =
      Map.ofEntries(
          Map.entry(Object.class, Map.of()),
          Map.entry(String.class, Map.of("type", "string")),
          Map.entry(Boolean.class, Map.of("type", "boolean")),
          Map.entry(Integer.class, formatted("integer", "int32")),
          Map.entry(Long.class, formatted("integer", "int64")),
          Map.entry(Double.class, formatted("number", "double")),
          Map.entry(Instant.class, formatted("string", "date-time")),
          // The format "duration" of JSON Schema allows no fractions of a second.
          Map.entry(Duration.class, formatted("string", "iso8601-duration")));

  private final String prefix;
  private final Map<String, Class<?>> types = new HashMap<>();
  private final SortedMap<String, Object> named = new TreeMap<>();

  /**
   * @param prefix the start of each reference to a {@linkplain #named named schema}
   */
  public JsonSchemas(String prefix) {
    this.prefix = prefix;
  }

  /** The schemas of all records and enums that have been referenced. */
  public SortedMap<String, Object> named() {
    return named;
  }

  /**
   * The schema of a value that a client sends. Its lists and maps may be omitted. Describe all
   * requests before the first answer, because a type keeps its first schema.
   */
  public Map<String, Object> ofRequest(Type type) {
    return schema(Json.MAPPER.constructType(type), true);
  }

  /** The schema of a value that the daemon sends. */
  public Map<String, Object> ofAnswer(Type type) {
    return schema(Json.MAPPER.constructType(type), false);
  }

  /** A JSON object that keeps the order of its alternating names and values. */
  public static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return object;
  }

  private static Map<String, Object> formatted(String type, String format) {
    return object("type", type, "format", format);
  }

  private Map<String, Object> schema(JavaType type, boolean request) {
    Class<?> raw = type.getRawClass();
    Map<String, Object> scalar = SCALARS.get(serializedAs(raw));
    if (scalar != null) {
      return scalar;
    } else if (raw == Optional.class) {
      return object(
          "anyOf", List.of(schema(type.getContentType(), request), Map.of("type", "null")));
    } else if (type.isCollectionLikeType()) {
      return object("type", "array", "items", schema(type.getContentType(), request));
    } else if (type.isMapLikeType()) {
      return object(
          "type", "object", "additionalProperties", schema(type.getContentType(), request));
    }
    return Map.of("$ref", reference(raw, request));
  }

  static Class<?> serializedAs(Class<?> type) {
    if (PlainValue.TEXTS.stream().anyMatch(plain -> plain.type() == type)) {
      return String.class;
    } else if (PlainValue.NUMBERS.stream().anyMatch(plain -> plain.type() == type)) {
      return Long.class;
    }
    return MethodType.methodType(type).wrap().returnType();
  }

  private String reference(Class<?> type, boolean request) {
    String name = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    Class<?> known = types.putIfAbsent(name, type);
    if (known == null) {
      named.put(name, definition(type, request));
    } else if (known != type) {
      throw new IllegalStateException(type + " and " + known + " have the same name");
    }
    return prefix + name;
  }

  private Map<String, Object> definition(Class<?> type, boolean request) {
    if (type.isEnum()) {
      return object("type", "string", "enum", List.of(type.getEnumConstants()));
    } else if (type.isSealed()) {
      SortedMap<String, String> variants = new TreeMap<>();
      variants(type).forEach(one -> variants.put(SealedTypes.nameOf(one), reference(one, request)));
      return object(
          "oneOf",
          variants.values().stream().map(variant -> Map.of("$ref", variant)).toList(),
          "discriminator",
          object("propertyName", "type", "mapping", variants));
    } else if (type.isRecord()) {
      return ofRecord(type, request);
    }
    throw new IllegalStateException(type + " has no JSON schema; add it to JsonSchemas.SCALARS");
  }

  static Stream<Class<?>> variants(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(JsonSchemas::variants)
        : Stream.of(type);
  }

  private Map<String, Object> ofRecord(Class<?> type, boolean request) {
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    if (SealedTypes.sealedRoot(type) != null) {
      properties.put("type", object("type", "string", "const", SealedTypes.nameOf(type)));
      required.add("type");
    }
    for (BeanProperty property : properties(type)) {
      properties.put(property.getName(), schema(property.getType(), request));
      if (isRequired(type, property, request)) {
        required.add(property.getName());
      }
    }
    return object("type", "object", "properties", properties, "required", required);
  }

  static boolean isRequired(Class<?> record, BeanProperty property, boolean request) {
    Class<?> type = property.getType().getRawClass();
    if (type == Optional.class || property.getAnnotation(JsonInclude.class) != null) {
      return false;
    }
    boolean computed =
        Stream.of(record.getRecordComponents())
            .noneMatch(component -> component.getName().equals(property.getMember().getName()));
    return !request || !(computed || type == List.class || type == SortedMap.class);
  }

  static List<BeanProperty> properties(Class<?> record) {
    List<BeanProperty> found = new ArrayList<>();
    Json.MAPPER.acceptJsonFormatVisitor(
        record,
        new JsonFormatVisitorWrapper.Base() {
          @Override
          public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
            return new JsonObjectFormatVisitor.Base(getContext()) {
              @Override
              public void property(BeanProperty property) {
                found.add(property);
              }

              @Override
              public void optionalProperty(BeanProperty property) {
                found.add(property);
              }
            };
          }
        });
    return found;
  }
}
