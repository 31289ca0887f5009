package ha.policy.facts;

import ha.model.snapshot.Fingerprint;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * Caches fingerprints for one scheduler run. Clone instances, and the operations of a resource,
 * usually have the same parameters.
 */
public final class FingerprintCache {
  private final Map<Map<String, String>, String> ours = new HashMap<>();
  private final Map<Map<String, String>, String> pacemakers = new HashMap<>();

  /** The native fingerprint. The map becomes a cache key and must not change afterward. */
  public String of(SortedMap<String, String> parameters) {
    return ours.computeIfAbsent(parameters, Fingerprint::of);
  }

  /** Whether a recorded fingerprint matches. The map must not change afterward. */
  public boolean matches(String recorded, SortedMap<String, String> parameters) {
    if (!Fingerprint.isKnown(recorded)) {
      return false;
    }
    return recorded.equals(
        Fingerprint.isPacemaker(recorded)
            ? pacemakers.computeIfAbsent(parameters, Fingerprint::asPacemaker)
            : of(parameters));
  }
}
