package ha.core.controller.member;

import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The attributes in this node's report: the latest values from local agents, unless another node's
 * agent has changed them since. A new leader records the report, so it must not contain stale
 * values.
 */
final class LocalAttributes {
  /** An empty value is a removal. */
  private final Map<String, Optional<String>> localValues = new TreeMap<>();

  private final Map<String, Optional<String>> changedByOthers = new TreeMap<>();

  /** The versions of the changes that may not be committed yet. */
  private final Map<String, Long> onTheWay = new TreeMap<>();

  private Optional<String> localValue(String name) {
    return localValues.getOrDefault(name, Optional.empty());
  }

  /** Whether the value differs from the current one. */
  boolean differs(String name, Optional<String> value) {
    return !changedByOthers.getOrDefault(name, localValue(name)).equals(value);
  }

  /** Stores a value that a local agent has set. */
  void set(String name, Optional<String> value, long version) {
    localValues.put(name, value);
    changedByOthers.remove(name);
    onTheWay.put(name, version);
  }

  /** The leader has all changes up to a version. {@code record} has the committed values. */
  void acknowledged(long upTo, SortedMap<String, String> record) {
    onTheWay
        .entrySet()
        .removeIf(change ->
            change.getValue() <= upTo
                && localValue(change.getKey())
                    .equals(Optional.ofNullable(record.get(change.getKey()))));
  }

  /**
   * Handles a committed value. A pending local change takes precedence over it, and so does the
   * latest local value over an earlier one.
   */
  void recorded(LedgerEntry.AttributeChanged entry) {
    String name = entry.attribute();
    Optional<String> value = entry.value();
    boolean own = entry.author().equals(LedgerEntry.AttributeChanged.OWN_AGENT);
    if (value.equals(localValue(name))) {
      onTheWay.remove(name);
      changedByOthers.remove(name);
    } else if (!own && !onTheWay.containsKey(name) && !LastingAttributes.is(name)) {
      changedByOthers.put(name, value);
    }
  }

  /**
   * The changes that may not be committed yet. They are resent to a new leader, because the report
   * cannot show that an attribute was removed.
   */
  SortedMap<String, Optional<String>> unsettled(SortedMap<String, String> record) {
    SortedMap<String, Optional<String>> unsettled = new TreeMap<>();
    onTheWay.keySet().forEach(name -> unsettled.put(name, localValue(name)));
    // A removal looks committed while the value that it removes is still uncommitted.
    localValues.forEach((name, value) -> {
      if (value.isEmpty()
          && record.containsKey(name)
          && !changedByOthers.containsKey(name)
          && !LastingAttributes.is(name)) {
        unsettled.put(name, value);
      }
    });
    return unsettled;
  }

  /** Starts a new incarnation. Values set by other nodes applied only to the previous one. */
  void newIncarnation() {
    changedByOthers.clear();
    onTheWay.clear();
  }

  SortedMap<String, String> all() {
    SortedMap<String, String> all = new TreeMap<>();
    localValues.forEach((name, value) -> value.ifPresent(v -> all.put(name, v)));
    changedByOthers.forEach(
        (name, value) -> value.ifPresentOrElse(v -> all.put(name, v), () -> all.remove(name)));
    return all;
  }
}
