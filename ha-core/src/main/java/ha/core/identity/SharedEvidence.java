package ha.core.identity;

import ha.fencing.ipmi.MachineUuid;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The evidence in the replicated cluster state. It is stored as lasting attributes of the node that
 * would be fenced, so it remains available when that node or the observer is lost.
 */
public record SharedEvidence(ClusterRecord record) {
  static final String PREFIX = LastingAttributes.named("#fence-identity/");
  private static final String LEVEL = PREFIX + "level/";

  /** The attribute in which a node publishes its system UUID. */
  public static final String UUID = PREFIX + "uuid";

  /** True for all attributes of this class. */
  public static boolean isAttribute(String name) {
    return name.startsWith(PREFIX);
  }

  /** The attribute of {@code level.node()} that holds the evidence. */
  public static String attribute(PowerLevel level) {
    return LEVEL + level.key();
  }

  /** Empty if no member has published readable evidence. */
  public Optional<LevelEvidence> of(PowerLevel level) {
    try {
      return value(level.node(), attribute(level))
          .map(json -> Json.read(json, LevelEvidence.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The names of all attributes of a node that hold evidence. */
  public List<String> levelAttributes(NodeName node) {
    return attributes(node).keySet().stream().filter(name -> name.startsWith(LEVEL)).toList();
  }

  /** The system UUID that a node published last. */
  public Optional<MachineUuid> uuid(NodeName node) {
    return value(node, UUID).flatMap(MachineUuid::of);
  }

  /** The value of an attribute. */
  public Optional<String> value(NodeName node, String name) {
    return Optional.ofNullable(attributes(node).get(name));
  }

  private SortedMap<String, String> attributes(NodeName node) {
    return record.attributes().getOrDefault(node, Collections.emptySortedMap());
  }
}
