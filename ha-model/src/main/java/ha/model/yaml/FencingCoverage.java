package ha.model.yaml;

import ha.model.DeviceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FencingLevel;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.definition.UnreliableFenceAgent;
import ha.model.definition.UnreliableFenceAgent.Use;
import ha.model.key.Spelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Whether every node can be fenced, and every device is of use. */
final class FencingCoverage {
  private static final String REQUIRES = OptionNames.Resource.REQUIRES;
  private static final Set<String> WITHOUT_FENCING = Set.of("nothing", "quorum");

  private final Definitions definitions;
  private final Reading reading;

  private FencingCoverage(DefinitionsReader.Result read, Reading reading) {
    this.definitions = read.definitions();
    this.reading = reading;
  }

  static void run(DefinitionsReader.Result read, Reading reading) {
    FencingCoverage checks = new FencingCoverage(read, reading);
    String fencing = read.definitions().clusterOptionWithoutRule(OptionNames.Cluster.FENCING);
    if (fencing.equals("true")) {
      checks.nodes();
    } else {
      checks.off(read.clusterPlaces());
    }
    checks.devices(read.usedDevices());
    checks.watchdogs();
    checks.unproven();
  }

  private void off(Map<String, SourcePosition> clusterPlaces) {
    Optional<NodeDefinition> first = definitions.nodes().values().stream().findFirst();
    String bare =
        unfenced().stream()
            .map(node -> "'" + node.name() + "'")
            .collect(Collectors.joining(" and "));
    first.ifPresent(node ->
        reading.findings.warning(
            clusterPlaces.getOrDefault(OptionNames.Cluster.FENCING, node.position()),
            "fencing is off: what ran on a lost node stays down until that node is back or an"
                + " operator vouches for it",
            "fencing, and a fence device for each node",
            bare.isEmpty()
                ? "remove fencing: false"
                : "define a device for each node under fence-devices and write fence: [NAME] at "
                    + bare
                    + "; then remove fencing: false"));
  }

  private void nodes() {
    boolean needed = definitions.resources().values().stream().anyMatch(r -> needs(r, true));
    for (NodeDefinition node : unfenced()) {
      String message = "nothing can fence node '" + node.name() + "'";
      String fix =
          "define a device under fence-devices and write fence: [NAME] here"
              + (needed ? "; or requires: quorum on resources that share nothing" : "");
      if (needed) {
        String expected = "a fence device, since resources wait for the node to be off";
        reading.findings.error(node.position(), message, expected, fix);
      } else {
        reading.findings.warning(node.position(), message, "a fence device", fix);
      }
    }
  }

  /** Members that no device is there for, and that say nothing of fencing. */
  private List<NodeDefinition> unfenced() {
    return definitions.nodes().values().stream()
        .filter(node -> node.kind() == NodeDefinition.Kind.MEMBER)
        .filter(node -> !reading.names.fenceWritten(node.name()))
        .filter(node ->
            definitions.fencingTopology().stream()
                .noneMatch(level -> level.isFor(node.name(), node.attributes())))
        .toList();
  }

  private boolean needs(ResourceDefinition resource, boolean otherwise) {
    boolean here =
        requires(resource.options()).map(r -> !WITHOUT_FENCING.contains(r)).orElse(otherwise);
    return switch (resource) {
      case Primitive primitive ->
          requires(primitive.options())
              .or(() -> requires(definitions.resourceDefaults()))
              .map(r -> !WITHOUT_FENCING.contains(r))
              .orElse(here);
      case Group group -> group.members().stream().anyMatch(member -> needs(member, here));
      case Clone clone -> needs(clone.child(), here);
      case ResourceDefinition.Bundle bundle -> here;
    };
  }

  private static Optional<String> requires(List<AttributeSet> sets) {
    return AttributeSet.withoutRule(sets, REQUIRES);
  }

  /**
   * A node that may not act is reset by its watchdog. Of two nodes that lose each other neither may
   * act until the other is off, so both are reset; with three there is a majority that goes on.
   */
  private void watchdogs() {
    long members =
        definitions.nodes().values().stream()
            .filter(n -> n.kind() == NodeDefinition.Kind.MEMBER)
            .count();
    boolean witness = !definitions.witnesses().isEmpty();
    if (members > 2 || witness) {
      return;
    }
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      boolean used =
          definitions.fencingTopology().stream().anyMatch(l -> l.devices().contains(device.id()));
      if (device.agent().equals("watchdog") && used) {
        reading.findings.error(
            device.position(),
            "with two nodes no one can count on watchdogs: when the nodes lose each other, both are"
                + " reset",
            "three nodes or more, a witness, or a device that switches off from outside (ipmi,"
                + " fence_…)",
            "take '"
                + device.id()
                + "' out of fence; 'watchdog' in had.yaml may stay, it resets a"
                + " node whose daemon hangs");
      }
    }
  }

  /** Whoever believed such a device would take over from a node that may be alive. */
  private void unproven() {
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      Optional<UnreliableFenceAgent> known = UnreliableFenceAgent.of(device.agent());
      if (known.isEmpty() || (known.get().use() == Use.BESIDE_OTHERS && !alone(device))) {
        continue;
      }
      reading.findings.add(
          known.get().use() != Use.TESTS,
          device.position(),
          "fence device '"
              + device.id()
              + "' does not prove that a node is off: "
              + device.agent()
              + " "
              + known.get().why(),
          "an agent that switches a node off and reads that it is off",
          known.get().instead());
    }
  }

  /** Whether there is a level on which no device proves anything. */
  private boolean alone(FenceDeviceDefinition device) {
    return definitions.fencingTopology().stream()
        .map(FencingLevel::devices)
        .filter(level -> level.contains(device.id()))
        .anyMatch(level ->
            level.stream()
                .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
                .allMatch(d -> UnreliableFenceAgent.of(d.agent()).isPresent()));
  }

  private void devices(Set<String> used) {
    for (DeviceId device : definitions.fenceDevices().keySet()) {
      if (!used.contains(device.value())) {
        Optional<String> near = Spelling.nearest(device.value(), reading.names.nodes());
        reading.findings.warning(
            definitions.fenceDevices().get(device).position(),
            "fence device '" + device + "' is used by no node",
            "a node that names it under fence",
            near.map(node -> "write fence: [" + device + "] at node '" + node + "'")
                .orElse("name it at a node, or remove it"));
      }
    }
  }
}
