package ha.policy.vms;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.vm.HostReport;
import ha.model.vm.VmOperation;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import ha.policy.scenario.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Servers with typed VMs, as a config file and a snapshot. Sizes are in GiB. */
final class VmSite {
  static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  static final int IN_SYNC = 10_000;
  static final int WORN = 5;

  final Map<String, Server> servers = new LinkedHashMap<>();
  final Map<String, Guest> guests = new LinkedHashMap<>();
  final List<Link> links = new ArrayList<>();
  final List<String> otherConstraints = new ArrayList<>();
  final List<String> resources = new ArrayList<>();
  final List<VmOperation> operations = new ArrayList<>();
  PlacementMode mode = PlacementMode.FULL;
  String clusterOptions = "";

  /** Whether a command has confirmed stops for a higher priority. */
  boolean confirmed;

  static final class Server {
    final String name;
    int memory;
    boolean typed;
    boolean standby;
    Standing standing = Standing.MEMBER;

    Server(String name, int memory) {
      this.name = name;
      this.memory = memory;
    }

    boolean isAvailable() {
      return standing == Standing.MEMBER && !standby;
    }
  }

  static final class Guest {
    final String name;
    final int memory;

    /** The promotion score of each replica. A replica with 0 cannot be promoted. */
    final Map<String, Integer> replicas = new TreeMap<>();

    final Map<String, Integer> prefers = new TreeMap<>();
    @Nullable String on;
    @Nullable String banned;
    @Nullable String movedTo;
    int priority;
    int stickiness = 1;
    boolean live = true;
    boolean wanted = true;
    String keys = "";

    Guest(String name, int memory) {
      this.name = name;
      this.memory = memory;
    }

    Guest on(String server) {
      on = server;
      return this;
    }

    Guest priority(int value) {
      priority = value;
      return this;
    }

    Guest replicas(String... some) {
      replicas.keySet().retainAll(List.of(some));
      return this;
    }
  }

  /** A constraint {@code apart}, {@code together} or {@code order}. The score 0 is mandatory. */
  record Link(String kind, String first, String second, int score) {}

  Server server(String name, int memory) {
    servers.put(name, new Server(name, memory));
    return server(name);
  }

  Server server(String name) {
    return Optional.ofNullable(servers.get(name)).orElseThrow();
  }

  Guest vm(String name, int memory) {
    Guest guest = new Guest(name, memory);
    servers.keySet().forEach(server -> guest.replicas.put(server, IN_SYNC));
    guests.put(name, guest);
    return guest;
  }

  Guest vm(String name) {
    return Optional.ofNullable(guests.get(name)).orElseThrow();
  }

  void rule(String kind, String first, String second) {
    links.add(new Link(kind, first, second, 0));
  }

  String yaml() {
    StringBuilder text = new StringBuilder("cluster: {name: site" + clusterOptions + "}\nnodes:\n");
    StringBuilder devices = new StringBuilder("fence-devices:\n");
    int number = 0;
    for (Server s : servers.values()) {
      String capacity = s.typed ? ", utilization: {memory: " + s.memory + "GiB}" : "";
      text.append(
          "  %s: {links: [192.0.2.%d], fence: [%1$s-bmc]%s}\n"
              .formatted(s.name, ++number, capacity));
      devices.append(
          "  %s-bmc: {agent: ipmi, address: 198.51.100.%d, user: ha, password-file: secrets/bmc}\n"
              .formatted(s.name, number));
    }
    text.append(devices).append("vms:\n");
    for (Guest g : guests.values()) {
      text.append(
          "  %s: {memory: %dG, disks: {root: {size: 1G}}, priority: %d, stickiness: %d%s%s%s%s}\n"
              .formatted(
                  g.name,
                  g.memory,
                  g.priority,
                  g.stickiness,
                  g.live ? "" : ", live-migration: false",
                  g.wanted ? "" : ", target-role: stopped",
                  g.prefers.isEmpty()
                      ? ""
                      : ", prefers: " + g.prefers.toString().replace("=", ": "),
                  g.keys));
    }
    List<String> constraints = new ArrayList<>(otherConstraints);
    for (Link l : links) {
      String score = l.score() == 0 ? "" : ", score: " + l.score();
      constraints.add("{%s: [%s, %s]%s}".formatted(l.kind(), l.first(), l.second(), score));
    }
    return text
        + "resources: {"
        + String.join(", ", resources)
        + "}\nconstraints: "
        + constraints
        + "\n";
  }

  /** The configuration with the constraints and options that a leader would add. */
  ReadResult read() {
    return new YamlReader().read("site.yaml", yaml().getBytes(StandardCharsets.UTF_8));
  }

  Definitions definitions() {
    var read = read();
    Definitions file =
        read.definitions().orElseThrow(() -> new AssertionError(read + "\n" + yaml()));
    List<Constraint> all = new ArrayList<>(file.constraints());
    for (Guest g : guests.values()) {
      servers.keySet().stream()
          .filter(server -> !g.replicas.containsKey(server))
          .forEach(server ->
              all.add(
                  at(
                      g.name + "-not-on-" + server,
                      g.name + "-disk",
                      server,
                      Score.MINUS_INFINITY)));
      if (g.banned != null) {
        all.add(at(g.name + "-ban", g.name, g.banned, Score.MINUS_INFINITY));
      }
      if (g.movedTo != null) {
        String key = OperatorOverride.Move.key(new ResourceId(g.name));
        boolean away = g.movedTo.isEmpty() && g.on != null;
        all.add(
            away && g.on != null
                ? at(key, g.name, g.on, Score.MINUS_INFINITY)
                : at(key, g.name, g.movedTo, Score.INFINITY));
      }
    }
    List<AttributeSet> defaults = new ArrayList<>(file.resourceDefaults());
    defaults.add(
        AttributeSet.of(
            "confirmed", Score.ZERO, OptionNames.Internal.DISPLACEABLE, "" + confirmed));
    return mode.addTo(
        new Definitions(
            file.cluster(),
            file.clusterOptions(),
            file.nodes(),
            file.resources(),
            all,
            file.fenceDevices(),
            file.fencingTopology(),
            defaults,
            file.operationDefaults(),
            file.tags(),
            file.access(),
            file.alerts(),
            file.vms(),
            file.backup()));
  }

  private static Constraint at(String id, String resource, String server, Score score) {
    return new Constraint.Location(
        id,
        new Constraint.Selector.Ids(List.of(new ResourceId(resource))),
        Optional.empty(),
        new Constraint.Preference.OfNode(new NodeName(server), score),
        Constraint.Discovery.ALWAYS,
        SourcePosition.NONE);
  }

  World world() {
    World world = new World();
    for (Server s : servers.values()) {
      NodeName node = new NodeName(s.name);
      World.Machine machine = world.machine(node);
      machine.standing = s.standing;
      if (s.standing != Standing.FENCED) {
        machine.attributes.put(HostReport.MEMORY, Integer.toString(s.memory * 1024));
        machine.attributes.put("standby", s.standby ? "on" : "off");
        guests.values().forEach(guest -> addHistory(world, node, guest));
      }
    }
    return world;
  }

  private static void addHistory(World world, NodeName node, Guest guest) {
    ResourceId disk = new ResourceId(guest.name + "-disk");
    AgentRef drbd = AgentRef.builtIn("drbd");
    Integer score = guest.replicas.get(node.value());
    boolean runs = node.value().equals(guest.on);
    world.done(
        node,
        disk,
        drbd,
        score == null ? "monitor" : "start",
        Duration.ZERO,
        score == null ? 7 : 0);
    if (runs) {
      world.done(node, disk, drbd, "promote", Duration.ZERO, 0);
    }
    if (score != null && score > 0) {
      world.machine(node).attributes.put("promotion-" + disk, score.toString());
    }
    world.done(
        node,
        new ResourceId(guest.name),
        AgentRef.builtIn("libvirt"),
        runs ? "start" : "monitor",
        Duration.ZERO,
        runs ? 0 : 7);
  }

  Snapshot snapshot() {
    return world().snapshot().withOperations(operations);
  }

  Plan plan() {
    return Scheduler.decide(definitions(), snapshot(), NOW);
  }

  /** The changes of the VMs, such as {@code web MIGRATE bob}. */
  List<String> changes(Plan plan) {
    return plan.decisions().stream()
        .filter(d -> guests.containsKey(d.base().value()))
        .filter(d -> d.kind() != Decision.Kind.STAY && d.kind() != Decision.Kind.REMAIN_STOPPED)
        .map(d -> d.base() + " " + d.kind() + d.to().map(node -> " " + node).orElse(""))
        .toList();
  }

  static Decision decision(Plan plan, String vm) {
    return plan.decisions().stream()
        .filter(d -> d.base().value().equals(vm))
        .findFirst()
        .orElseThrow();
  }

  /** The memory that a VM takes of a server, in MiB. */
  static long claim(Guest guest, Server server) {
    long mib = guest.memory * 1024L;
    return server.typed ? mib : mib + 64 + mib / 64;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(yaml()).append("confirmed: " + confirmed + "\n");
    servers
        .values()
        .forEach(s ->
            text.append(
                "%s %d GiB %s standby=%s\n".formatted(s.name, s.memory, s.standing, s.standby)));
    guests
        .values()
        .forEach(g ->
            text.append(
                "%s on %s %s banned=%s move=%s\n"
                    .formatted(g.name, g.on, g.replicas, g.banned, g.movedTo)));
    return text.toString();
  }
}
