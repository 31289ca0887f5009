package ha.policy.actions;

import ha.model.snapshot.Fingerprint;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Arrays;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Pacemaker records at each node which devices have let it at its disks, with fingerprints of their
 * parameters: {@code NAME:TYPE:FINGERPRINT,…}. Where one has changed it is done again.
 */
final class UnfencingDevices {
  private static final String ALL = "#digests-all";
  private static final String OPEN = "#digests-secure";

  /** What is left out of the fingerprints of open parameters (measured with 2.1.5). */
  private static final Set<String> SECRET = Set.of("passwd", "password", "user");

  private UnfencingDevices() {}

  /** Whether other devices have done it than those that are defined now. */
  static boolean changed(ActionGraph graph, Node node) {
    String recorded = node.attributes.get(ALL);
    if (recorded == null) {
      return false;
    }
    String open = node.attributes.getOrDefault(OPEN, "");
    return graph.facts.all.stream()
        .filter(r -> r.isFenceDevice() && "unfencing".equals(r.options.get("provides")))
        .anyMatch(device -> !recorded(graph, device, node, recorded, open));
  }

  private static boolean recorded(
      ActionGraph graph, Resource device, Node node, String all, String open) {
    SortedMap<String, String> parameters = device.parameters(graph.facts.rules, node);
    SortedMap<String, String> known = new TreeMap<>(parameters);
    known.keySet().removeAll(SECRET);
    return holds(graph, all, device, parameters) || holds(graph, open, device, known);
  }

  private static boolean holds(
      ActionGraph graph, String entries, Resource device, SortedMap<String, String> parameters) {
    String beginning = device + ":" + device.agent().type() + ":";
    return Arrays.stream(entries.split(","))
        .filter(entry -> entry.startsWith(beginning))
        .map(entry -> Fingerprint.pacemaker(entry.substring(beginning.length())))
        .anyMatch(fingerprint -> graph.facts.fingerprints.matches(fingerprint, parameters));
  }
}
