package ha.model;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map for records. Copying one returns the same instance, so a map that is
 * passed between records is copied only once. Thread-safe if its keys and values are.
 */
@SuppressWarnings("JdkObsolete") // callers do not need NavigableMap
public final class FixedMap<K, V> extends AbstractMap<K, V> implements SortedMap<K, V> {
  private static final FixedMap<Object, Object> EMPTY = new FixedMap<>(null, new Entry<?, ?>[0]);

  private final @Nullable Comparator<? super K> comparator;
  private final Entry<K, V>[] entries; // ascending
  private int hash; // 0 until computed

  @SuppressWarnings("unchecked") // the entries come from a map with these types
  private FixedMap(@Nullable Comparator<? super K> comparator, Entry<?, ?>[] entries) {
    this.comparator = comparator;
    this.entries = (Entry<K, V>[]) entries;
  }

  /**
   * An immutable copy with the same order.
   *
   * @throws NullPointerException if a key or a value is null
   */
  @SuppressWarnings("unchecked") // an empty one holds no K and no V
  public static <K, V> SortedMap<K, V> copyOf(SortedMap<K, V> map) {
    if (map instanceof FixedMap) {
      return map;
    }
    if (map.isEmpty() && map.comparator() == null) {
      return (SortedMap<K, V>) EMPTY;
    }
    Entry<?, ?>[] entries = new Entry<?, ?>[map.size()];
    int next = 0;
    for (Entry<K, V> entry : map.entrySet()) {
      entries[next++] = Map.entry(entry.getKey(), entry.getValue());
    }
    return new FixedMap<>(map.comparator(), entries);
  }

  /** The index of the key, or {@code -1 - insertionPoint} if it is absent. */
  @SuppressWarnings("unchecked") // as in TreeMap: a key of another type is the caller's mistake
  private int find(Object key) {
    Objects.requireNonNull(key);
    int low = 0;
    int high = entries.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      K there = entries[middle].getKey();
      int order =
          comparator == null
              ? ((Comparable<Object>) there).compareTo(key)
              : comparator.compare(there, (K) key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1 - low;
  }

  /** The first index whose key is not less. */
  private int from(K key) {
    int index = find(key);
    return index < 0 ? -1 - index : index;
  }

  private SortedMap<K, V> part(int from, int to) {
    if (from > to) {
      throw new IllegalArgumentException("the first key is greater than the last");
    }
    return new FixedMap<>(comparator, Arrays.copyOfRange(entries, from, to));
  }

  @Override
  public @Nullable V get(Object key) {
    int index = find(key);
    return index < 0 ? null : entries[index].getValue();
  }

  @Override
  public boolean containsKey(Object key) {
    return find(key) >= 0;
  }

  @Override
  public int size() {
    return entries.length;
  }

  @Override
  public int hashCode() {
    if (hash == 0) {
      hash = super.hashCode();
    }
    return hash;
  }

  @Override
  public void forEach(BiConsumer<? super K, ? super V> action) {
    for (Entry<K, V> entry : entries) {
      action.accept(entry.getKey(), entry.getValue());
    }
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return entries.length;
      }

      @Override
      public Iterator<Entry<K, V>> iterator() {
        return Arrays.asList(entries).iterator();
      }
    };
  }

  @Override
  public @Nullable Comparator<? super K> comparator() {
    return comparator;
  }

  @Override
  public SortedMap<K, V> subMap(K from, K to) {
    return part(from(from), from(to));
  }

  @Override
  public SortedMap<K, V> headMap(K to) {
    return part(0, from(to));
  }

  @Override
  public SortedMap<K, V> tailMap(K from) {
    return part(from(from), entries.length);
  }

  @Override
  public K firstKey() {
    return at(0);
  }

  @Override
  public K lastKey() {
    return at(entries.length - 1);
  }

  private K at(int index) {
    if (entries.length == 0) {
      throw new NoSuchElementException("the map is empty");
    }
    return entries[index].getKey();
  }
}
