package ha.model.json;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that is transmitted as JSON text. It is converted lazily by the thread that needs the
 * other form, which keeps large conversions off time-critical threads. Thread-safe.
 */
public final class JsonText {
  private final @Nullable String text;
  private volatile @Nullable Object value;

  private JsonText(@Nullable String text, @Nullable Object value) {
    this.text = text;
    this.value = value;
  }

  /**
   * A value to be written when its text is asked for.
   *
   * @param value immutable
   */
  public static JsonText of(Object value) {
    return new JsonText(null, value);
  }

  /** Wraps serialized JSON. */
  public static JsonText written(String text) {
    return new JsonText(text, null);
  }

  /** The JSON text. A wrapped value is serialized on each call to save memory. */
  public String text() {
    return text != null ? text : Json.text(Objects.requireNonNull(value));
  }

  /**
   * The value, which is read once.
   *
   * @throws IllegalArgumentException if the text is not JSON of that type; the message says where
   */
  public <T> T as(Class<T> type) {
    Object known = value;
    if (known != null && type.isInstance(known)) {
      return type.cast(known);
    }
    T read = Json.read(text(), type);
    value = read;
    return read;
  }

  /** Whether this wraps an empty text. */
  public boolean isEmpty() {
    return text != null && text.isEmpty();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof JsonText that && text().equals(that.text()));
  }

  @Override
  public int hashCode() {
    return text().hashCode();
  }

  @Override
  public String toString() {
    return text();
  }
}
