package ha.policy.actions;

import ha.model.snapshot.Fingerprint;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Arrays;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Pacemaker records which devices unfenced each node, with fingerprints of their parameters: {@code
 * NAME:TYPE:FINGERPRINT,…}. Unfencing is repeated if a device has changed.
 */
final class UnfencingDevices {
  private static final String ALL = "#digests-all";
  private static final String OPEN = "#digests-secure";

  /** The parameters that "#digests-secure" omits (measured with Pacemaker 2.1.5). */
  private static final Set<String> SECRET = Set.of("passwd", "password", "user");

  private UnfencingDevices() {}

  /** Whether the configured devices differ from those that unfenced the node. */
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
