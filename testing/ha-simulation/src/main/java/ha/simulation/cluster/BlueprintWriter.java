package ha.simulation.cluster;

import ha.model.Durations;
import ha.simulation.cluster.Blueprint.Need;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates the configuration of a small cluster with random resources, size and timing. */
public final class BlueprintWriter {
  private static final List<String> NAMES = List.of("alice", "bob", "carol", "dave", "erin");

  /** The second choice keeps changing: its timeout falls within a minute, and faults raise it. */
  static final List<List<String>> TIMES =
      List.of(
          List.of("heartbeat: 100ms", "detection: 1s", "lease: 800ms"),
          List.of(
              "detection: 2s", "detection-min: 600ms", "detection-max: 5s", "detection-decay: 15s"),
          List.of("heartbeat: 200ms", "detection: 2s"),
          List.of("heartbeat: 1s", "detection: 8s", "lease: 6s"));

  /** Values of {@code fence-delay} for clusters whose BMCs cut the power immediately. */
  static final List<String> SHORT_DELAYS = List.of("2s", "5s");

  private static final String BMC = "%s-bmc";
  private static final String WITNESS = "  carol: {links: [10.0.0.3], kind: witness}";

  private final StringBuilder text = new StringBuilder();
  private final List<Need> needs = new ArrayList<>();
  private final Dice dice;

  private BlueprintWriter(Dice dice) {
    this.dice = dice;
  }

  /**
   * A random cluster.
   *
   * @param size the number of nodes; 0: random
   */
  public static Blueprint write(Dice dice, int size) {
    int nodes = size > 0 ? size : dice.pick(List.of(2, 2, 2, 3, 3, 4, 5));
    return new BlueprintWriter(dice).random(nodes, false);
  }

  /** A random cluster with instant BMCs and these timing settings. */
  public static Blueprint timed(Dice dice, int size, List<String> times) {
    BlueprintWriter writer = new BlueprintWriter(dice);
    int nodes = size > 0 ? size : dice.pick(List.of(2, 3, 5));
    writer.cluster(times, List.of("1s", "2s"));
    writer.line("nodes:");
    writer.members(nodes, List.of(BMC));
    writer.resources(nodes);
    return Blueprint.of(writer.text.toString(), writer.needs, Hardware.PLAIN);
  }

  /** A cluster for runs with several VMs. Most have rare heartbeats, which make a run cheap. */
  public static Blueprint forVms(Dice dice, int size, boolean witness, boolean uplinks) {
    List<String> options = new ArrayList<>(TIMES.get(dice.chance(0.1) ? 2 : 3));
    if (dice.chance(0.35)) {
      options.addAll(List.of("evacuation: true", "hardware-interval: 2s", "evacuation-delay: 5s"));
    }
    if (dice.chance(0.2)) {
      options.add("migration-limit: 2");
    }
    if (uplinks) {
      options.add("uplink-delay: 3s");
    }
    String yaml = timed(dice, witness ? 2 : size, options).yaml();
    if (witness) {
      yaml = yaml.replace("\nnodes:\n", "\nnodes:\n" + WITNESS + "\n");
    }
    return Blueprint.of(
        yaml.replace("votes: 1", "votes: 1, utilization: {memory: 16384}"),
        List.of(),
        Hardware.PLAIN);
  }

  /** A random cluster of two nodes and a witness. */
  public static Blueprint withWitness(Dice dice) {
    return new BlueprintWriter(dice).random(2, true);
  }

  /** The same cluster with a VM that migrates live on a volume of its own. */
  public static Blueprint withVolume(Blueprint cluster) {
    String disk =
        "  disk: {agent: stateful, promotable: {promote-for-migration: true, notify: true},"
            + " operations: {start: {timeout: 8s}, stop: {timeout: 8s}, promote: {timeout: 8s},"
            + " demote: {timeout: 8s}, monitor: [{interval: 2s, timeout: 5s, role: promoted},"
            + " {interval: 3s, timeout: 5s, role: unpromoted}]}}";
    String vm = job("vm").replace("live-migration", "depends-on: disk, live-migration");
    List<Need> needs = new ArrayList<>(cluster.rules());
    needs.add(new Need("vm", "disk", true, true));
    String yaml =
        cluster.yaml().replace("\nresources:\n", "\nresources:\n" + disk + "\n" + vm + "\n");
    return Blueprint.of(yaml, needs, cluster.hardware());
  }

  private Blueprint random(int nodes, boolean witness) {
    List<String> levels = levels(nodes > 2 || witness);
    boolean resets = !levels.equals(List.of(BMC));
    boolean defaultDelay = dice.chance(0.6);
    List<String> times = dice.pick(TIMES);
    // The manual requires a watchdog that outlasts the longest detection timeout by 2 s.
    Duration watchdog = longestDetection(times).plusSeconds(dice.between(2, 9));
    Hardware hardware =
        new Hardware(
            Duration.ofSeconds(defaultDelay ? dice.pick(List.of(0, 1, 3, 6, 10)) : 0),
            resets ? Optional.of(watchdog) : Optional.empty(),
            resets || dice.chance(0.5));
    cluster(times, defaultDelay ? List.of() : SHORT_DELAYS);
    line("nodes:");
    if (witness) {
      line(WITNESS);
    }
    members(nodes, levels);
    if (dice.chance(resets ? 0.6 : 0.1)) {
      // Without clones a node can be idle, and an idle node keeps feeding its watchdog.
      line("resources:");
      line(job("job0"));
    } else {
      resources(nodes);
    }
    return Blueprint.of(text.toString(), needs, hardware);
  }

  private static Duration longestDetection(List<String> times) {
    return times.stream()
        .filter(line -> line.matches("detection(-most)?: .*"))
        .map(line -> Durations.parse(line.substring(line.indexOf(' ') + 1)))
        .reduce(Duration.ZERO, Durations::max);
  }

  /** The fencing levels of each node. The watchdog alone is not enough for two nodes. */
  private List<String> levels(boolean majority) {
    if (dice.chance(majority ? 0.55 : 0.8)) {
      return List.of(BMC);
    }
    String reset = majority && dice.chance(0.65) ? "self" : "slots";
    return dice.chance(0.7) ? List.of(reset) : List.of(BMC, reset);
  }

  private void cluster(List<String> times, List<String> fenceDelays) {
    text.append("cluster:\n  name: simulated\n  takeover-window: 0s\n  hanging-disk-timeout: 0s\n");
    times.forEach(time -> line("  " + time));
    line("  startup-wait: %s".formatted(dice.pick(List.of("5s", "10s", "20s"))));
    if (!fenceDelays.isEmpty()) {
      line("  fence-delay: %s".formatted(dice.pick(fenceDelays)));
    }
    line("  no-quorum-policy: %s".formatted(dice.pick(List.of("stop", "stop", "freeze"))));
    line("defaults: {resources: {stickiness: %d}}".formatted(dice.pick(List.of(1, 1, 100))));
  }

  /** A resource that migrates live and that no constraint names. */
  static String job(String service) {
    return ("  %s: {agent: dummy, with: {service: %1$s}, live-migration: true, operations: {start:"
            + " {timeout: 8s}, stop: {timeout: 8s}, monitor: {interval: 3s, timeout: 5s},"
            + " migrate_to: {timeout: 8s}, migrate_from: {timeout: 8s}}}")
        .formatted(service);
  }

  private void line(String line) {
    text.append(line).append('\n');
  }

  private static String node(int index) {
    return index < NAMES.size() ? NAMES.get(index) : "node%02d".formatted(index + 1);
  }

  private void members(int count, List<String> levels) {
    for (int i = 0; i < count; i++) {
      String preference = dice.chance(0.2) ? ", preference: 1" : "";
      String fence = String.join(", ", levels).replace("%s", node(i));
      line(
          "  %s: {links: [10.0.0.%d], fence: [%s], votes: 1%s}"
              .formatted(node(i), i + 1, fence, preference));
    }
    line("fence-devices:");
    for (int i = 0; i < count && levels.contains(BMC); i++) {
      line(
          "  %s-bmc: {agent: ipmi, address: 10.0.9.%d, user: ha, password-file: secrets/bmc}"
              .formatted(node(i), i + 1));
    }
    if (levels.contains("self")) {
      line("  self: {agent: watchdog}");
    }
    if (levels.contains("slots")) {
      line("  slots: {agent: disk, device: /dev/shared}");
    }
  }

  private void resources(int nodes) {
    List<String> constraints = new ArrayList<>();
    text.append("resources:\n");
    line(job("job0"));
    int singles = 1 + dice.below(2);
    for (int i = 0; i < singles; i++) {
      single("web" + i, nodes);
    }
    if (dice.chance(0.5)) {
      group();
    }
    if (dice.chance(0.4)) {
      line("  cache: {agent: dummy, clone: {interleave: true}, %s}".formatted(operations()));
    }
    if (dice.chance(0.5)) {
      line(
          "  store: {agent: stateful, promotable: {promoted-max: 1}, %s}"
              .formatted(
                  "operations: {start: {timeout: 8s}, stop: {timeout: 8s}, promote: {timeout: 8s},"
                      + " demote: {timeout: 8s}, monitor: [{interval: 2s, timeout: 5s, role:"
                      + " promoted}, {interval: 3s, timeout: 5s, role: unpromoted}]}"));
      if (dice.chance(0.6)) {
        constraints.add("  - order: [store.promote, web0]");
        constraints.add("  - together: [web0, store.promoted]");
        needs.add(new Need("web0", "store", true, true));
      }
    }
    if (singles > 1 && dice.chance(0.4)) {
      constraints.add("  - order: [web0, web1]");
      needs.add(new Need("web1", "web0", false, false));
      if (dice.chance(0.5)) {
        constraints.add("  - together: [web1, web0]");
      }
    } else if (singles > 1 && dice.chance(0.4)) {
      constraints.add("  - {apart: [web0, web1], score: 500}");
    }
    if (dice.chance(0.4)) {
      stack(constraints);
    }
    if (!constraints.isEmpty()) {
      text.append("constraints:\n");
      constraints.forEach(c -> text.append(c).append('\n'));
    }
  }

  private void single(String name, int nodes) {
    String migration = dice.chance(0.4) ? ", live-migration: true" : "";
    String prefers =
        dice.chance(0.4)
            ? ", prefers: {" + node(dice.below(nodes)) + ": " + dice.between(1, 200) + "}"
            : "";
    String priority = dice.chance(0.4) ? ", priority: " + dice.between(1, 10) : "";
    String moves =
        migration.isEmpty() ? "" : ", migrate_to: {timeout: 8s}, migrate_from: {timeout: 8s}";
    line(
        "  %s: {agent: dummy%s%s%s, operations: {%s%s}}"
            .formatted(name, migration, prefers, priority, timeouts(), moves));
  }

  private void group() {
    line("  site:");
    line("    group:");
    line("      site-address: {agent: dummy, %s}".formatted(operations()));
    line("      site-server: {agent: dummy, %s}".formatted(operations()));
    needs.add(new Need("site-server", "site-address", false, true));
  }

  /** Models GFS2, which depends on its lock manager, which depends on Corosync. */
  private void stack(List<String> constraints) {
    line("  stack:");
    line("    group:");
    line("      messenger: {agent: dummy, %s}".formatted(operations()));
    line("      locks: {agent: dummy, %s}".formatted(operations()));
    line("    clone: {interleave: true}");
    line("  files: {agent: dummy, clone: {interleave: true}, %s}".formatted(operations()));
    constraints.add("  - order: [stack, files]");
    constraints.add("  - together: [files, stack]");
    needs.add(new Need("locks", "messenger", false, true));
    needs.add(new Need("files", "locks", false, true));
  }

  private String operations() {
    return "operations: {" + timeouts() + "}";
  }

  private String timeouts() {
    String interval = dice.pick(List.of("2s", "3s", "5s"));
    return "start: {timeout: 8s}, stop: {timeout: 8s}, monitor: {interval: "
        + interval
        + ", timeout: 5s}";
  }
}
