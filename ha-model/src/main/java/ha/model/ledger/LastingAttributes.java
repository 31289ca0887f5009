package ha.model.ledger;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Node attributes that persist when the node is lost, leaves or reboots, such as the age of a
 * database replica. A name prefix marks them in the cluster state.
 */
public final class LastingAttributes {
  private static final String PREFIX = "lasting/";

  private LastingAttributes() {}

  /** The stored name of a persistent attribute. */
  public static String named(String name) {
    return PREFIX + name;
  }

  /** Whether a stored name belongs to a persistent attribute. */
  public static boolean is(String recorded) {
    return recorded.startsWith(PREFIX);
  }

  /** The persistent attributes, under their stored names. */
  static SortedMap<String, String> of(Map<String, String> recorded) {
    SortedMap<String, String> lasting = new TreeMap<>(recorded);
    lasting.keySet().removeIf(name -> !is(name));
    return lasting;
  }

  /**
   * All attributes without the prefix. A transient value takes precedence over a persistent one.
   */
  public static SortedMap<String, String> plain(Map<String, String> recorded) {
    SortedMap<String, String> plain = new TreeMap<>();
    of(recorded).forEach((name, value) -> plain.put(name.substring(PREFIX.length()), value));
    recorded.forEach((name, value) -> {
      if (!is(name)) {
        plain.put(name, value);
      }
    });
    return plain;
  }
}
