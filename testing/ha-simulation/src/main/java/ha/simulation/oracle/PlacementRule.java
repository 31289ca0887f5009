package ha.simulation.oracle;

import ha.model.definition.Definitions;
import ha.model.plan.PlannedAction;
import ha.simulation.cluster.ConfiguredRules;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Rule S7 for typed VMs: no start or migration breaks an {@code apart} rule or a capacity. */
public final class PlacementRule {
  /** An operation can begin this long after its plan was made. */
  private static final Duration QUEUED = Duration.ofSeconds(10);

  private final World world;
  private final RunVerdict verdict;

  /** The configurations that an operation may stem from. */
  private final List<Seen> recent = new ArrayList<>();

  private final Map<String, Home> homes = new HashMap<>();

  private record Home(Machine host, long boot) {}

  private record Seen(Definitions definitions, Duration at) {}

  PlacementRule(World world, RunVerdict verdict) {
    this.world = world;
    this.verdict = verdict;
  }

  void update() {
    Duration now = world.timeline().now();
    recent.removeIf(seen -> seen.at().plus(QUEUED).compareTo(now) < 0);
    for (Machine host : world.machines()) {
      world.volumes().stream()
          .filter(volume -> host.instance(volume.user()).isActive())
          .forEach(volume -> homes.put(volume.user(), new Home(host, host.powerNumber())));
      host.daemon()
          .map(SimulatedDaemon::definitions)
          .ifPresent(definitions -> {
            recent.removeIf(seen -> seen.definitions().equals(definitions));
            recent.add(new Seen(definitions, now));
          });
    }
  }

  void begins(SimulatedDaemon daemon, PlannedAction.Operation action) {
    String vm = action.resource().base();
    if (!List.of("start", "migrate_to").contains(action.operation())
        || !new ConfiguredRules(daemon.definitions()).vms().contains(vm)) {
      return;
    }
    update();
    Machine target =
        world.machines().stream()
            .filter(host -> host.name().equals(action.migrationTarget().orElse(action.node())))
            .findFirst()
            .orElseThrow();
    if (!inAny(rules -> obstacle(rules, vm, target).isEmpty())) {
      verdict.report(
          "S7",
          "%s enters %s, but %s"
              .formatted(
                  vm,
                  target,
                  obstacle(new ConfiguredRules(daemon.definitions()), vm, target).orElseThrow()));
    }
  }

  /** Whether a VM of a higher priority is down elsewhere, and cannot start beside this one. */
  boolean isInTheWay(String vm, Machine host) {
    return inAny(rules ->
        rules.vms().stream()
            .filter(other -> rules.priority(other) > rules.priority(vm))
            .filter(other -> world.machines().stream().noneMatch(m -> m.instance(other).isUp()))
            .filter(other -> !isAtHome(other, host))
            .anyMatch(other -> obstacle(rules, other, host).isPresent()));
  }

  /** A VM that was running on this host since its boot has not been stopped by a fence. */
  private boolean isAtHome(String vm, Machine host) {
    return new Home(host, host.powerNumber()).equals(homes.get(vm));
  }

  private boolean inAny(Predicate<ConfiguredRules> test) {
    return recent.stream().map(seen -> new ConfiguredRules(seen.definitions())).anyMatch(test);
  }

  /** Why the VM may not join the VMs that are running on the host. */
  public static Optional<String> obstacle(ConfiguredRules rules, String vm, Machine host) {
    List<String> others =
        rules.vms().stream()
            .filter(other -> !other.equals(vm) && host.instance(other).isUp())
            .toList();
    return others.size() >= rules.room(host.name())
        ? Optional.of(others + " fill it")
        : rules.apartFrom(vm).stream()
            .filter(others::contains)
            .findFirst()
            .map(other -> other + " runs there");
  }

  /** The first mandatory rule or capacity that the running VMs violate. */
  public static Optional<String> violation(ConfiguredRules rules, List<Machine> hosts) {
    for (Machine host : hosts) {
      for (String vm : rules.vms().stream().filter(each -> host.instance(each).isUp()).toList()) {
        Optional<String> wrong =
            obstacle(rules, vm, host)
                .or(() ->
                    rules.togetherWith(vm).stream()
                        .filter(other -> !host.instance(other).isUp())
                        .findFirst()
                        .map(other -> other + " does not run there"));
        if (wrong.isPresent()) {
          return Optional.of(vm + " runs on " + host + ", but " + wrong.get());
        }
      }
    }
    return Optional.empty();
  }
}
