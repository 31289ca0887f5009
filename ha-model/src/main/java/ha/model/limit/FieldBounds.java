package ha.model.limit;

import ha.model.Name;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Enforces bounds on all fields of a record, including nested ones. A field without bounds of its
 * own has those of the field that contains it, so a new field is never unbounded. Thread-safe.
 *
 * @param usual the bounds of the outermost record
 * @param byName the bounds of the fields with these names, at any depth
 */
public record FieldBounds(Bounds usual, Map<String, Bounds> byName) {
  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getAccessor)
              .toList();
        }
      };

  /**
   * Checks a value in which no field is null.
   *
   * @throws LimitExceededException for the first field that is out of bounds
   */
  public void check(Object value) {
    Object _ = new Walk(byName, true).bounded(value, "", usual);
  }

  /**
   * The value with long texts truncated and times and numbers moved into their range; the same
   * object if it is within bounds. No element is dropped, because that would change the meaning.
   */
  @SuppressWarnings("unchecked") // Each value is rebuilt with its own type.
  public <T> T clamp(T value) {
    return (T) new Walk(byName, false).bounded(value, "", usual);
  }

  // Identity shows that nothing was changed; equals would compare long texts.
  @SuppressWarnings("ReferenceEquality")
  private record Walk(Map<String, Bounds> byName, boolean refuses) {
    Object bounded(Object value, String field, Bounds bounds) {
      return switch (value) {
        case String text -> text(text, field, bounds);
        case Instant time -> inRange(time, field, bounds.earliest(), bounds.latest());
        case Duration duration -> inRange(duration, field, Duration.ZERO, bounds.duration());
        case Long number -> inRange(number, field, -Bounds.MAX_NUMBER, Bounds.MAX_NUMBER);
        case Optional<?> optional when optional.isPresent() -> {
          Object next = bounded(optional.get(), field, bounds);
          yield next == optional.get() ? optional : Optional.of(next);
        }
        case Name name -> name; // Its constructor has checked it.
        case Record record -> record(record, bounds);
        case Collection<?> elements -> collection(elements, field, bounds);
        case SortedMap<?, ?> map -> map(map, field, bounds);
        default -> value;
      };
    }

    private String text(String text, String field, Bounds bounds) {
      if (refuses && bounds.hasTooManyLines(text)) {
        throw exceeded(field, "has more than the maximum of " + bounds.lines() + " lines");
      }
      if (!Unicode.isWellFormed(text)) {
        if (refuses) {
          throw exceeded(
              field,
              "contains an incomplete character (half of a UTF-16 surrogate pair); the text must be"
                  + " valid Unicode");
        }
        return text(Unicode.repaired(text), field, bounds);
      }
      int maximum = bounds.characters();
      if (text.length() <= maximum) {
        return text;
      }
      if (refuses) {
        throw exceeded(field, "has " + text.length() + " characters; the maximum is " + maximum);
      }
      int end = Character.isHighSurrogate(text.charAt(maximum - 2)) ? maximum - 2 : maximum - 1;
      return text.substring(0, end) + "…";
    }

    private <C extends Comparable<C>> C inRange(C value, String field, C minimum, C maximum) {
      boolean low = value.compareTo(minimum) < 0;
      if (!low && value.compareTo(maximum) <= 0) {
        return value;
      }
      if (refuses) {
        throw exceeded(field, "is " + value + "; it must be from " + minimum + " to " + maximum);
      }
      return low ? minimum : maximum;
    }

    private Object record(Record record, Bounds outer) {
      List<Method> accessors = ACCESSORS.get(record.getClass());
      Object[] values = new Object[accessors.size()];
      boolean changed = false;
      try {
        for (int i = 0; i < values.length; i++) {
          String field = accessors.get(i).getName();
          Object value = accessors.get(i).invoke(record);
          if (value != null) { // A log that an older version wrote may lack a field.
            values[i] = bounded(value, field, byName.getOrDefault(field, outer));
            changed |= values[i] != value;
          }
        }
        if (!changed) {
          return record;
        }
        Class<?>[] types = accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new);
        return record.getClass().getConstructor(types).newInstance(values);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot enforce the bounds of " + record.getClass(), e);
      }
    }

    private Object collection(Collection<?> elements, String field, Bounds bounds) {
      requireSize(elements.size(), field, bounds);
      List<Object> all = new ArrayList<>(elements.size());
      boolean changed = false;
      for (Object element : elements) {
        all.add(bounded(element, field, bounds));
        changed |= all.getLast() != element;
      }
      if (!changed) {
        return elements;
      }
      return elements instanceof SortedSet<?> ? new TreeSet<>(all) : all;
    }

    private Object map(SortedMap<?, ?> map, String field, Bounds bounds) {
      requireSize(map.size(), field, bounds);
      SortedMap<Object, Object> all = new TreeMap<>();
      boolean changed = false;
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        Object key = bounded(entry.getKey(), field, bounds);
        Object value = bounded(Objects.requireNonNull(entry.getValue()), field, bounds);
        changed |= key != entry.getKey() || value != entry.getValue();
        all.put(key, value);
      }
      return changed ? all : map;
    }

    private void requireSize(int size, String field, Bounds bounds) {
      if (refuses && size > bounds.elements()) {
        throw exceeded(field, "has " + size + " elements; the maximum is " + bounds.elements());
      }
    }

    private static LimitExceededException exceeded(String field, String problem) {
      return new LimitExceededException("'" + field + "' " + problem);
    }
  }
}
