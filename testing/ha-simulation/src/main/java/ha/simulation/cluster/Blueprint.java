package ha.simulation.cluster;

import ha.model.NodeName;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.plan.PlannedAction;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One cluster to simulate.
 *
 * @param nodes sorted by name
 * @param duties all primitives, in configuration order
 * @param rules their dependencies
 */
public record Blueprint(
    List<NodeName> nodes,
    String yaml,
    Definitions definitions,
    List<Duty> duties,
    List<Need> rules,
    Hardware hardware) {
  private static final YamlReader READER = new YamlReader(CronValidator.SHAPE_ONLY);

  public Blueprint {
    nodes = List.copyOf(nodes);
    duties = List.copyOf(duties);
    rules = List.copyOf(rules);
  }

  /** The number of instances of a primitive. */
  public enum Spread {
    /** On one node. */
    ONCE,
    /** A copy on each node. */
    EVERYWHERE,
    /** A copy on each node, one of them promoted. */
    ONE_PROMOTED,
    /** A volume: a copy on each of two nodes, one of them promoted. */
    PAIR
  }

  /**
   * A primitive.
   *
   * @param handle the name that operator requests use for it
   */
  public record Duty(String id, String handle, Spread spread) {}

  /**
   * {@code then} starts only while {@code first} runs.
   *
   * @param promoted {@code first} must be promoted
   * @param sameNode on the node of {@code then}, else on any
   */
  public record Need(String then, String first, boolean promoted, boolean sameNode) {}

  /** The blueprint of a text that {@link BlueprintWriter} wrote. */
  public static Blueprint of(String yaml, List<Need> rules, Hardware hardware) {
    ReadResult read = read(yaml);
    Definitions definitions =
        read.definitions()
            .orElseThrow(() -> new IllegalStateException(read.findings() + "\n" + yaml));
    List<NodeName> nodes = List.copyOf(definitions.nodes().keySet());
    return new Blueprint(nodes, yaml, definitions, duties(definitions), rules, hardware);
  }

  /** The primitives of a configuration, in its order. */
  public static List<Duty> duties(Definitions definitions) {
    List<Duty> duties = new ArrayList<>();
    for (ResourceDefinition resource : definitions.resources().values()) {
      collect(resource, resource.id().value(), Spread.ONCE, duties);
    }
    return duties;
  }

  /** The service that a resource manages. {@code job0} and {@code job0-v7} manage the same one. */
  public static String service(String resource) {
    int version = resource.indexOf("-v");
    return version < 0 ? resource : resource.substring(0, version);
  }

  /** The service that an operation acts on. */
  public static String service(PlannedAction.Operation action) {
    return service(action.resource().base());
  }

  /** Whether a service must not be active on two nodes. All that are added later are exclusive. */
  public boolean isExclusive(String service) {
    return duty(service).map(duty -> duty.spread() == Spread.ONCE).orElse(true);
  }

  /** Whether a fence device of this agent is configured. */
  public boolean fencesBy(String agent) {
    return definitions.fenceDevices().values().stream().anyMatch(d -> d.agent().equals(agent));
  }

  /** Whether the configuration leaves {@code fence-delay} at its default. */
  public boolean hasDefaultFenceDelay() {
    return !yaml.contains("fence-delay:");
  }

  private static void collect(
      ResourceDefinition resource, String handle, Spread spread, List<Duty> duties) {
    switch (resource) {
      case Primitive p -> duties.add(new Duty(p.id().value(), handle, spread));
      case Group g -> g.members().forEach(m -> collect(m, handle, spread, duties));
      case Clone c ->
          collect(
              c.child(),
              c.child().id().value(),
              AttributeSet.says(c.options(), "clone-max", "2")
                  ? Spread.PAIR
                  : isPromotable(c) ? Spread.ONE_PROMOTED : Spread.EVERYWHERE,
              duties);
      case ResourceDefinition.Bundle b ->
          throw new IllegalArgumentException("bundle '" + b.id() + "' cannot be simulated");
    }
  }

  private static boolean isPromotable(Clone clone) {
    return AttributeSet.says(clone.options(), "promotable", "true");
  }

  /** The primitive with this base name. */
  private Optional<Duty> duty(String base) {
    return duties.stream().filter(d -> d.id().equals(base)).findFirst();
  }

  /** Parses a configuration as the daemon does. */
  public static ReadResult read(String yaml) {
    return READER.read("cluster.yaml", yaml);
  }

  /** A cache of parsed configurations that the daemons of one simulation share. */
  public static final class Library {
    private final Map<String, ReadResult> read = new HashMap<>();
    private final UnaryOperator<String> asRead;

    /** {@code asRead} changes each text before the daemons read it. */
    public Library(UnaryOperator<String> asRead) {
      this.asRead = asRead;
    }

    public ReadResult read(String yaml) {
      return read.computeIfAbsent(yaml, text -> Blueprint.read(asRead.apply(text)));
    }

    public Optional<Definitions> definitions(String yaml) {
      return read(yaml).definitions();
    }
  }
}
