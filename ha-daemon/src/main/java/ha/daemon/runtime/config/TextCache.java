package ha.daemon.runtime.config;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** An LRU cache of parsed texts. Thread-safe. */
final class TextCache<V> {
  /** Always keeps the active and the next configuration, regardless of their size. */
  private static final int MIN_ENTRIES = 2;

  private final Function<String, V> reader;
  private final long maxCharacters;
  private final Map<String, V> known = new LinkedHashMap<>(16, 0.75f, true);
  private long characters;

  /**
   * @param reader a pure function
   * @param maxCharacters the maximum total length of the cached texts
   */
  TextCache(Function<String, V> reader, long maxCharacters) {
    this.reader = reader;
    this.maxCharacters = maxCharacters;
  }

  /** Parses the text on a cache miss, without blocking other threads. */
  V of(String text) {
    Optional<V> there = known(text);
    if (there.isPresent()) {
      return there.get();
    }
    V read = reader.apply(text);
    keep(text, read);
    return read;
  }

  synchronized Optional<V> known(String text) {
    return Optional.ofNullable(known.get(text));
  }

  private synchronized void keep(String text, V read) {
    if (known.put(text, read) == null) {
      characters += text.length();
    }
    Iterator<String> oldest = known.keySet().iterator();
    while (characters > maxCharacters && known.size() > MIN_ENTRIES) {
      characters -= oldest.next().length();
      oldest.remove();
    }
  }
}
