package ha.model.message;

import ha.model.Durations;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A public record that holds the facts of a problem or event, and produces its text from them. */
public interface Described extends Coded {
  /** What happened, in one sentence. */
  String text();

  /** The components for JSON, by name. Lists are joined with commas; empty values are left out. */
  default SortedMap<String, String> fields() {
    SortedMap<String, String> fields = new TreeMap<>();
    for (RecordComponent component : getClass().getRecordComponents()) {
      try {
        String value = format(component.getAccessor().invoke(this));
        if (!value.isEmpty()) {
          fields.put(component.getName(), value);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(getClass() + " must be a public record", e);
      }
    }
    return fields;
  }

  private static String format(Object value) {
    return switch (value) {
      case Optional<?> optional -> optional.map(Described::format).orElse("");
      case Collection<?> all ->
          all.stream().map(Described::format).collect(Collectors.joining(","));
      case Duration duration -> Durations.text(duration);
      default -> value.toString();
    };
  }
}
