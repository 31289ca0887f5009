package ha.model.yaml.check;
import ha.model.yaml.read.ReadContext;
import ha.model.yaml.syntax.Findings;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DetectionBounds;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FencingLevel;
import ha.model.definition.FencingLevel.Target;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.UnreliableFenceAgent;
import ha.model.definition.UnreliableFenceAgent.Use;
import ha.model.key.Spelling;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether every node can be fenced, by a device of its own and in time, and every device is of use.
 */
record FencingChecks(Definitions definitions, ReadContext context, Findings findings) {
  private static final String REQUIRES = OptionNames.Resource.REQUIRES;
  private static final Set<String> WITHOUT_FENCING = Set.of("nothing", "quorum");

  /** Fence agents that switch virtual machines, by the names of fence-agents 4.17. */
  private static final Pattern OF_MACHINES =
      Pattern.compile(
          "fence_(xvm|virt|virsh|vmware.*|pve|vbox|rhevm|ovm|xenapi|kubevirt|ldom|skalar"
              + "|nutanix_ahv|ahv|openstack|nova|aws|azure_arm|gce|aliyun|ibm_vpc|ibm_powervs"
              + "|hetzner_cloud|ecloud|ovh_cloud_rest)");

  /** For less a machine stands still when it is moved live or a snapshot of it is taken. */
  private static final Duration ENOUGH = Duration.ofSeconds(5);

  /** Agents whose device is one node's own, by what {@code address} says. */
  private static final Pattern CONTROLLERS =
      Pattern.compile("ipmi|fence_(ipmilan|ilo(?!_moonshot).*|idrac|imm|redfish)");

  private static final AgentRef O2CB = AgentRef.builtIn("o2cb");

  private static final String DEAD_AFTER = "dead-after";

  /** What O2CB waits where nobody says otherwise. */
  private static final Duration USUAL_DEAD_AFTER = Duration.ofSeconds(60);

  /** What a person needs who has to look whether a node is off. */
  private static final Duration PERSON = Duration.ofMinutes(10);

  void run() {
    if (definitions.clusterOptionWithoutRule(OptionNames.Cluster.FENCING).equals("true")) {
      nodes();
      definitions.primitives().stream()
          .filter(p -> p.agent().equals(O2CB))
          .forEach(this::deadAfter);
    } else {
      off();
    }
    unused();
    watchdogs();
    unreliableAgents();
    controllers();
    redfishSystems();
    virtualNodes();
  }

  private void off() {
    Optional<NodeDefinition> first = definitions.nodes().values().stream().findFirst();
    String bare =
        unfenced().stream()
            .map(node -> "'" + node.name() + "'")
            .collect(Collectors.joining(" and "));
    first.ifPresent(node ->
        findings.warning(
            context.clusterPlaces.getOrDefault(OptionNames.Cluster.FENCING, node.position()),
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
      String why = needed ? ", since resources wait for the node to be off" : "";
      findings.add(needed, node.position(), message, "a fence device" + why, fix);
    }
  }

  /** Members that no device is there for, and that say nothing of fencing. */
  private List<NodeDefinition> unfenced() {
    return definitions.nodes().values().stream()
        .filter(node -> node.kind() == NodeDefinition.Kind.MEMBER)
        .filter(node -> !context.names.withFence.contains(node.name().value()))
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
      if (device.agent().equals("watchdog") && isUsed(device)) {
        findings.error(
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
  private void unreliableAgents() {
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      Optional<UnreliableFenceAgent> known = UnreliableFenceAgent.of(device.agent());
      if (known.isEmpty() || (known.get().use() == Use.BESIDE_OTHERS && !alone(device))) {
        continue;
      }
      findings.add(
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

  /** Only a warning, because the agent is right if the BMC manages a single system. */
  private void redfishSystems() {
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      if (device.guessesItsSystem()) {
        findings.warning(
            device.position(),
            "fence device '%s' has no systems-uri: fence_redfish then uses the last system that"
                    .formatted(device.id())
                + " the BMC lists, which may be another server",
            "the URI of this node's system",
            "add systems-uri: /redfish/v1/Systems/ID, as listed under /redfish/v1/Systems");
      }
    }
  }

  /** Whether there is a level on which no device proves anything. */
  private boolean alone(FenceDeviceDefinition device) {
    return levels(device)
        .anyMatch(level ->
            level.devices().stream()
                .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
                .allMatch(d -> UnreliableFenceAgent.of(d.agent()).isPresent()));
  }

  private void unused() {
    for (DeviceId device : definitions.fenceDevices().keySet()) {
      if (!context.usedDevices.contains(device.value())) {
        Optional<String> near = Spelling.nearest(device.value(), context.names.nodes);
        findings.warning(
            definitions.fenceDevices().get(device).position(),
            "fence device '" + device + "' is used by no node",
            "a node that names it under fence",
            near.map(node -> "write fence: [" + device + "] at node '" + node + "'")
                .orElse("name it at a node, or remove it"));
      }
    }
  }

  private Stream<FencingLevel> levels(FenceDeviceDefinition device) {
    return definitions.fencingTopology().stream().filter(l -> l.devices().contains(device.id()));
  }

  private boolean isUsed(FenceDeviceDefinition device) {
    return levels(device).findAny().isPresent();
  }

  /** Whether nodes that are virtual machines are given the time for which these stand still. */
  private void virtualNodes() {
    DetectionBounds bounds = definitions.cluster().range();
    Duration detection = bounds.written() ? bounds.least() : definitions.cluster().detection();
    if (detection.compareTo(ENOUGH) < 0) {
      definitions.fenceDevices().values().stream()
          .filter(device -> OF_MACHINES.matcher(device.agent()).matches() && isUsed(device))
          .findFirst()
          .ifPresent(device -> tooHasty(device, detection));
    }
  }

  private void tooHasty(FenceDeviceDefinition device, Duration detection) {
    findings.warning(
        device.position(),
        "'"
            + device.id()
            + "' switches a virtual machine, which may stand still for longer than "
            + Durations.text(detection)
            + " (detection) while it is moved or saved, and is fenced for it",
        "detection of " + Durations.text(ENOUGH) + " or more where nodes are virtual machines",
        "write detection: 10s under cluster");
  }

  /** Who fences one node through the controller of another switches off the wrong one. */
  private void controllers() {
    Map<String, Set<NodeName>> served = new TreeMap<>();
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      Optional<String> address = controller(device);
      if (address.isPresent()) {
        Set<NodeName> nodes = served.computeIfAbsent(address.get(), a -> new TreeSet<>());
        boolean before = nodes.size() > 1;
        levels(device).flatMap(FencingChecks::node).forEach(nodes::add);
        if (nodes.size() > 1 && !before) {
          findings.error(
              device.position(),
              "the controller at " + address.get() + " is to switch off " + nodes,
              "a controller of its own for each node",
              "write the address of each node's own one");
        }
      }
    }
  }

  private static Stream<NodeName> node(FencingLevel level) {
    return level.target() instanceof Target.Node node ? Stream.of(node.name()) : Stream.empty();
  }

  /** Address of a device that belongs to one machine, and what tells machines behind one apart. */
  private static Optional<String> controller(FenceDeviceDefinition device) {
    Map<String, String> given = device.parameters();
    if (!CONTROLLERS.matcher(device.agent()).matches() || given.containsKey("host-map")) {
      return Optional.empty();
    }
    String port =
        Stream.of("port", "ipport", "plug", "systems-uri", "systems_uri")
            .filter(given::containsKey)
            .map(name -> " " + name + " " + given.get(name))
            .collect(Collectors.joining());
    return SharingChecks.address(device).map(address -> address + port);
  }

  /**
   * Until the other node is off DRBD holds all writes back, O2CB's own beats too, and a node that
   * cannot beat for {@code dead-after} resets itself: the one that is to go on. Where the fence
   * device is dead as well, that lasts until a person has looked (seen in the lab).
   */
  private void deadAfter(Primitive stack) {
    Optional<String> written = AttributeSet.withoutRule(stack.parameters(), DEAD_AFTER);
    Duration waits = written.flatMap(Durations::read).orElse(USUAL_DEAD_AFTER);
    Duration detection = definitions.cluster().range().most();
    Duration delay = definitions.cluster().fenceDelay();
    Duration fencing = option(OptionNames.Cluster.FENCE_TIMEOUT);
    Duration fenced = detection.plus(delay).plus(fencing);
    if (waits.compareTo(fenced.plus(PERSON)) < 0) {
      findings.warning(
          stack.position(),
          "a node that waits for the other to be off resets itself after "
              + written.orElse(Durations.text(USUAL_DEAD_AFTER))
              + " ("
              + DEAD_AFTER
              + "): fencing may take "
              + Durations.text(fenced)
              + " (detection "
              + Durations.text(detection)
              + ", fence-delay "
              + Durations.text(delay)
              + ", fence-timeout "
              + Durations.text(fencing)
              + "), and a person who has to confirm it more",
          "a long " + DEAD_AFTER + "; OCFS2 does not wait for it once a node is off for certain",
          "write dead-after: 24h here");
    }
  }

  private Duration option(String name) {
    return Durations.read(definitions.clusterOptionWithoutRule(name)).orElse(Duration.ZERO);
  }
}
