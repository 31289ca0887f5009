package ha.daemon.controller.member;

import ha.model.ledger.LastingAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The attributes that this node reports of itself: what its own agents said last, unless an agent
 * of another node has changed that since. Whoever leads next takes the report over into the record,
 * so it must not bring back what no longer holds.
 */
final class LocalAttributes {
  private final TreeMap<String, String> said = new TreeMap<>();
  private final Map<String, Optional<String>> changedByOthers = new TreeMap<>();

  /** Versions of the changes that may not be in the record yet. */
  private final Map<String, Long> onTheWay = new TreeMap<>();

  private Optional<String> said(String name) {
    return Optional.ofNullable(said.get(name));
  }

  /** Whether it is anything new. */
  boolean isNews(String name, Optional<String> value) {
    return !changedByOthers.getOrDefault(name, said(name)).equals(value);
  }

  /** An agent here has said it. */
  void say(String name, Optional<String> value, long version) {
    value.ifPresentOrElse(v -> said.put(name, v), () -> said.remove(name));
    changedByOthers.remove(name);
    onTheWay.put(name, version);
  }

  /**
   * Whoever leads has all changes up to a version; {@code record} is what it holds of this node.
   */
  void acknowledged(long upTo, SortedMap<String, String> record) {
    onTheWay
        .entrySet()
        .removeIf(change ->
            change.getValue() <= upTo
                && said(change.getKey()).equals(Optional.ofNullable(record.get(change.getKey()))));
  }

  /** The record holds it of this node from now on; what is still on the way comes after it. */
  void recorded(String name, Optional<String> value) {
    if (value.equals(said(name))) {
      onTheWay.remove(name);
      changedByOthers.remove(name);
    } else if (!onTheWay.containsKey(name) && !LastingAttributes.is(name)) {
      changedByOthers.put(name, value);
    }
  }

  /**
   * What was said and may not be in the record yet. Whoever leads next takes over what it finds in
   * the report, but what is not said any more cannot be found there.
   */
  SortedMap<String, Optional<String>> unsettled() {
    SortedMap<String, Optional<String>> unsettled = new TreeMap<>();
    onTheWay.keySet().forEach(name -> unsettled.put(name, said(name)));
    return unsettled;
  }

  /** A new life: what others said was about the former one. */
  void reborn() {
    changedByOthers.clear();
    onTheWay.clear();
  }

  SortedMap<String, String> all() {
    SortedMap<String, String> all = new TreeMap<>(said);
    changedByOthers.forEach(
        (name, value) -> value.ifPresentOrElse(v -> all.put(name, v), () -> all.remove(name)));
    return all;
  }
}
