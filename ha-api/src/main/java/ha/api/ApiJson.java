package ha.api;

import ha.model.json.Json;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses received JSON, and checks that no required field is missing. */
public final class ApiJson {
  /** The accessors of each record type. Cached, because every heartbeat is parsed here. */
  private static final ClassValue<List<Method>> CAN_BE_MISSING =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> record) {
          return Arrays.stream(record.getRecordComponents())
              .filter(component -> !component.getType().isPrimitive())
              .map(RecordComponent::getAccessor)
              .toList();
        }
      };

  private ApiJson() {}

  /**
   * Reads one record.
   *
   * @throws IllegalArgumentException if it is not JSON of that type or lacks something that is not
   *     optional; the message says where
   */
  public static <T> T read(byte[] json, Class<T> type) {
    T value = Json.read(json, type);
    String missing = missing(value);
    if (!missing.isEmpty()) {
      String what = missing.equals(".") ? "everything" : missing.substring(1, missing.length() - 1);
      throw new IllegalArgumentException(
          "not a JSON " + type.getSimpleName() + ": '" + what + "' is missing");
    }
    return value;
  }

  /** The path of the first null component, or empty. The path is built only if one is found. */
  private static String missing(@Nullable Object value) {
    return switch (value) {
      case null -> ".";
      case Optional<?> optional -> optional.map(ApiJson::missing).orElse("");
      case Record parts -> missingPart(parts);
      case Collection<?> elements -> missingElement(elements);
      case Map<?, ?> entries -> missingElement(entries.values());
      default -> "";
    };
  }

  private static String missingElement(Collection<?> elements) {
    int index = 0;
    for (Object element : elements) {
      String missing = missing(element);
      if (!missing.isEmpty()) {
        return "[" + index + "]" + missing;
      }
      index++;
    }
    return "";
  }

  private static String missingPart(Record parts) {
    for (Method part : CAN_BE_MISSING.get(parts.getClass())) {
      String missing = missing(get(part, parts));
      if (!missing.isEmpty()) {
        return "." + part.getName() + missing;
      }
    }
    return "";
  }

  static @Nullable Object get(Method part, Record parts) {
    try {
      return part.invoke(parts);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("component " + part + " cannot be read", e);
    }
  }
}
