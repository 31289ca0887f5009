package ha.model.yaml.check;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DetectionBounds;
import ha.model.definition.DeviceTrait;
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
import ha.model.yaml.read.ReadContext;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that each node can be fenced in time by its own device, and that each device is used. */
record FencingChecks(Definitions definitions, ReadContext context, Findings findings) {
  private static final String REQUIRES = OptionNames.Resource.REQUIRES;
  private static final Set<String> WITHOUT_FENCING = Set.of("nothing", "quorum");

  /** Longer than the pause of a VM during a live migration or a snapshot. */
  private static final Duration ENOUGH = Duration.ofSeconds(5);

  /** The O2CB default. */
  private static final Duration USUAL_DEAD_AFTER = Duration.ofSeconds(60);

  /** The time that an operator needs to verify that a node is off. */
  private static final Duration PERSON = Duration.ofMinutes(10);

  void run() {
    if (definitions.clusterOptionWithoutRule(OptionNames.Cluster.FENCING).equals("true")) {
      nodes();
      definitions.primitives().stream()
          .filter(p -> p.agent().has(AgentTrait.DISK_HEARTBEAT))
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
            FindingCode.CONFIG_FENCING_DISABLED,
            context.clusterPlaces.getOrDefault(OptionNames.Cluster.FENCING, node.position()),
            "fencing is disabled: the resources of a lost node stay down until the node returns or"
                + " an administrator confirms that it is powered off",
            "fencing enabled, with a fence device for each node",
            bare.isEmpty()
                ? "remove fencing: false"
                : "define a device for each node under 'fence-devices', add 'fence: [NAME]' to "
                    + bare
                    + ", and remove 'fencing: false'"));
  }

  private void nodes() {
    boolean needed = definitions.resources().values().stream().anyMatch(r -> needs(r, true));
    for (NodeDefinition node : unfenced()) {
      String message = "node '" + node.name() + "' has no fence device";
      String fix =
          "define a device under 'fence-devices' and add 'fence: [NAME]' to this node"
              + (needed ? ", or set 'requires: quorum' on resources that share no data" : "");
      String why =
          needed
              ? ", because resources fail over only after a lost node is confirmed to be powered"
                  + " off"
              : "";
      findings.add(
          FindingCode.CONFIG_NO_FENCE_DEVICE,
          needed,
          node.position(),
          message,
          "a fence device" + why,
          fix);
    }
  }

  /** The members that have no fence device and no {@code fence} key. */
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
   * The watchdog resets a node that is not allowed to act. In a partitioned two-node cluster
   * neither node may act until the other is off, so both are reset. With three, the majority
   * continues.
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
      if (device.has(DeviceTrait.WATCHDOG) && isUsed(device)) {
        findings.error(
            FindingCode.CONFIG_WATCHDOG_TWO_NODES,
            device.position(),
            "watchdog fencing does not work with two nodes: if they lose contact, both are"
                + " reset",
            "three or more nodes, a witness, or a power fencing device (ipmi, fence_…)",
            "remove '"
                + device.id()
                + "' from the 'fence' list; you can keep 'watchdog' in had.yaml, so that the"
                + " watchdog resets a node whose daemon hangs");
      }
    }
  }

  /** Trusting such a device could fail over resources from a node that is still running. */
  private void unreliableAgents() {
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      Optional<UnreliableFenceAgent> known = UnreliableFenceAgent.of(device.agent());
      if (known.isEmpty() || (known.get().use() == Use.BESIDE_OTHERS && !alone(device))) {
        continue;
      }
      findings.add(
          FindingCode.CONFIG_UNRELIABLE_FENCE_AGENT,
          known.get().use() != Use.TESTS,
          device.position(),
          "fence device '"
              + device.id()
              + "' cannot confirm that a node is powered off: "
              + device.agent()
              + " "
              + known.get().why(),
          "an agent that powers a node off and verifies its power state",
          known.get().instead());
    }
  }

  /** Only a warning, because the agent is right if the BMC manages a single system. */
  private void redfishSystems() {
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      if (device.guessesItsSystem()) {
        findings.warning(
            FindingCode.CONFIG_AMBIGUOUS_BMC,
            device.position(),
            "fence device '%s' has no 'systems-uri' parameter, so fence_redfish uses the last system that"
                    .formatted(device.id())
                + " the BMC lists, which may be another server",
            "the URI of this node's system",
            "add 'systems-uri: /redfish/v1/Systems/ID', with the ID that the BMC lists under"
                + " /redfish/v1/Systems");
      }
    }
  }

  /** Whether the device is in a fencing level that has only unreliable devices. */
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
            FindingCode.CONFIG_NO_EFFECT,
            definitions.fenceDevices().get(device).position(),
            "fence device '" + device + "' is not used by any node",
            "a node that lists this device under the key 'fence'",
            near.map(node -> "add fence: [" + device + "] to node '" + node + "'")
                .orElse("add the device to the 'fence' list of a node, or remove the device"));
      }
    }
  }

  private Stream<FencingLevel> levels(FenceDeviceDefinition device) {
    return definitions.fencingTopology().stream().filter(l -> l.devices().contains(device.id()));
  }

  private boolean isUsed(FenceDeviceDefinition device) {
    return levels(device).findAny().isPresent();
  }

  /** Checks that the failure timeout tolerates the pauses of nodes that are VMs. */
  private void virtualNodes() {
    DetectionBounds bounds = definitions.cluster().range();
    Duration detection = bounds.written() ? bounds.least() : definitions.cluster().detection();
    if (detection.compareTo(ENOUGH) < 0) {
      definitions.fenceDevices().values().stream()
          .filter(device -> device.has(DeviceTrait.HYPERVISOR) && isUsed(device))
          .findFirst()
          .ifPresent(device -> tooHasty(device, detection));
    }
  }

  private void tooHasty(FenceDeviceDefinition device, Duration detection) {
    findings.warning(
        FindingCode.CONFIG_VM_DETECTION_TOO_SHORT,
        device.position(),
        "'"
            + device.id()
            + "' fences a virtual machine; a live migration or snapshot can pause the VM for"
            + " longer than the failure detection timeout ("
            + Durations.text(detection)
            + ") and cause the VM to be fenced",
        "a failure detection timeout of at least "
            + Durations.text(ENOUGH)
            + " if nodes are virtual machines",
        "set 'detection: 10s' under 'cluster'");
  }

  /** If two nodes are configured with the same BMC, fencing one powers off the wrong machine. */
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
              FindingCode.CONFIG_AMBIGUOUS_BMC,
              device.position(),
              "the BMC at "
                  + address.get()
                  + " is configured as the fence device of several nodes: "
                  + nodes,
              "a separate BMC for each node",
              "give each device the address of its own node's BMC");
        }
      }
    }
  }

  private static Stream<NodeName> node(FencingLevel level) {
    return level.target() instanceof Target.Node node ? Stream.of(node.name()) : Stream.empty();
  }

  /** The address of a single-machine device, plus any parameter that selects a machine there. */
  private static Optional<String> controller(FenceDeviceDefinition device) {
    Map<String, String> given = device.parameters();
    if (!device.has(DeviceTrait.ONE_NODE_PER_ADDRESS) || given.containsKey("host-map")) {
      return Optional.empty();
    }
    String port =
        Stream.of("port", "ipport", "plug", "system", "systems-uri", "systems_uri")
            .filter(given::containsKey)
            .map(name -> " " + name + " " + selector(name, given.getOrDefault(name, "")))
            .collect(Collectors.joining());
    return SharingChecks.address(device).map(address -> address + port);
  }

  /** A Redfish system can be written as an ID or as a path that ends with the ID. */
  private static String selector(String name, String value) {
    return name.equals("system") ? value.replaceAll("^.*/(?=.)|/$", "") : value;
  }

  /**
   * DRBD blocks all writes, including O2CB's disk heartbeats, until the peer is fenced. A node that
   * cannot write heartbeats for {@code dead-after} resets itself, so the survivor would be lost. If
   * the fence device has failed too, the block lasts until an operator confirms (seen in the lab).
   */
  private void deadAfter(Primitive stack) {
    Optional<String> written = AgentTrait.DISK_HEARTBEAT.parameter(stack);
    String key = AgentTrait.DISK_HEARTBEAT.argument(stack.agent().toString()).orElseThrow();
    Duration waits = written.flatMap(Durations::read).orElse(USUAL_DEAD_AFTER);
    Duration detection = definitions.cluster().range().most();
    Duration delay = definitions.cluster().fenceDelay();
    Duration fencing = option(OptionNames.Cluster.FENCE_TIMEOUT);
    Duration fenced = detection.plus(delay).plus(fencing);
    if (waits.compareTo(fenced.plus(PERSON)) < 0) {
      findings.warning(
          FindingCode.CONFIG_OCFS2_TIMEOUT,
          stack.position(),
          "a node resets itself if it waits longer than "
              + written.orElse(Durations.text(USUAL_DEAD_AFTER))
              + " ("
              + key
              + ") for its peer to be fenced; fencing can take "
              + Durations.text(fenced)
              + " (detection "
              + Durations.text(detection)
              + ", fence-delay "
              + Durations.text(delay)
              + ", fence-timeout "
              + Durations.text(fencing)
              + "), and longer if an administrator must confirm that the peer is powered off",
          "a long "
              + key
              + "; a long value does not delay recovery after a node is confirmed to be powered"
              + " off",
          "set " + key + ": 24h in this resource's parameters");
    }
  }

  private Duration option(String name) {
    return Durations.read(definitions.clusterOptionWithoutRule(name)).orElse(Duration.ZERO);
  }
}
