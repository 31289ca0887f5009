package ha.model.snapshot;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.SortedMap;

/**
 * A node's report that it lacks a prerequisite of a resource, such as a unit or a program. The
 * report is a node attribute.
 *
 * @param resource its name without an instance number
 * @param why the agent's explanation
 */
public record CannotRun(String resource, NodeName node, String why) {
  private static final String PREFIX = "#cannot-run/";

  /** The name of the attribute for a resource. Its value is the explanation. */
  public static String attribute(ResourceId resource) {
    return PREFIX + resource.base();
  }

  /** Whether an attribute is such a report. */
  public static boolean isAttribute(String name) {
    return name.startsWith(PREFIX);
  }

  /** The reports among a node's attributes. */
  public static List<CannotRun> in(NodeName node, SortedMap<String, String> attributes) {
    return attributes.entrySet().stream()
        .filter(e -> isAttribute(e.getKey()))
        .map(e -> new CannotRun(e.getKey().substring(PREFIX.length()), node, e.getValue()))
        .toList();
  }

  /** One human-readable sentence. */
  public String text() {
    return resource + " cannot run on " + node + ": " + why;
  }
}
