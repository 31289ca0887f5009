package ha.simulation;

import ha.core.controller.state.LeaderView;
import ha.core.controller.state.Now;
import ha.model.definition.Definitions;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Blueprint.Duty;
import ha.simulation.cluster.Blueprint.Spread;
import ha.simulation.cluster.ConfiguredRules;
import ha.simulation.fault.Operators;
import ha.simulation.oracle.PlacementRule;
import ha.simulation.world.Instance;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the services that really run with the leader's configuration. */
record ServiceCheck(World world) {
  Optional<SimulatedDaemon> leader() {
    return world.machines().stream()
        .flatMap(m -> m.daemon().stream())
        .filter(d -> !d.isPaused() && d.core().mayAct(d.machine().mono()))
        .filter(d -> view(d).isPresent())
        .findFirst();
  }

  static Optional<LeaderView> view(SimulatedDaemon daemon) {
    return daemon
        .core()
        .controller()
        .leaderView(new Now(daemon.machine().mono(), daemon.machine().wall(), true, false));
  }

  /** Whether the machine leads and has planned its own fence, so that it is not healthy. */
  boolean mustFenceItself(Machine machine) {
    return machine.daemon().flatMap(ServiceCheck::view).stream()
        .flatMap(view -> view.plan().actions().stream())
        .anyMatch(a -> a instanceof PlannedAction.Fence f && f.node().equals(machine.name()));
  }

  /** The machines that can run resources: all but the witness. */
  List<Machine> hosts() {
    Definitions definitions = world.blueprint().definitions();
    return world.machines().stream()
        .filter(machine -> !definitions.witnesses().contains(machine.name()))
        .toList();
  }

  /** The first service that does not run on the current members as configured. */
  Optional<String> whyNotRunning(Set<String> exempt) {
    Optional<SimulatedDaemon> leader = leader();
    if (leader.isEmpty()) {
      return Optional.of("nobody leads: " + waits());
    }
    LeaderView view = view(leader.get()).orElseThrow();
    List<Machine> members =
        hosts().stream().filter(machine -> view.members().containsKey(machine.name())).toList();
    return Blueprint.duties(leader.get().definitions()).stream()
        .filter(duty -> !exempt.contains(duty.id()))
        .flatMap(duty -> wrong(duty, members).stream())
        .findFirst()
        .map(wrong ->
            wrong
                + (view.settled() ? ", but the leader calls it settled" : "")
                + "; plan: "
                + PlanWords.of(view.plan())
                + "; problems: "
                + view.plan().problems().stream().map(Problem::text).toList());
  }

  /** The first difference from a complete, idle cluster without overrides. */
  Optional<String> whyNotWell() {
    Optional<SimulatedDaemon> leader = leader();
    if (leader.isEmpty()) {
      return Optional.of("nobody leads: " + waits());
    }
    LeaderView view = view(leader.get()).orElseThrow();
    if (view.members().size() != world.machines().size()) {
      return Optional.of("only " + view.members().keySet() + " are members: " + waits());
    }
    var members = leader.get().core().agreement().view().members().values();
    if (world.machines().stream()
        .anyMatch(m -> m.daemon().map(SimulatedDaemon::life).filter(members::contains).isEmpty())) {
      return Optional.of("a member has died, and the others have not noticed yet");
    }
    if (world.machines().stream().anyMatch(machine -> machine.bmc().hasPendingOff())) {
      return Optional.of("a power-off is pending");
    }
    if (world.machines().stream().anyMatch(Machine::isAboutToReset)) {
      return Optional.of("a watchdog reset is pending");
    }
    return whyNotRunning(Set.of())
        .or(() ->
            world.volumes().stream()
                .flatMap(volume -> whyNotRedundant(volume, leader.get()).stream())
                .findFirst())
        .or(() ->
            PlacementRule.violation(new ConfiguredRules(leader.get().definitions()), hosts())
                .map(wrong ->
                    wrong
                        + "; problems: "
                        + view.plan().problems().stream().map(Problem::text).toList()))
        .or(() -> removedButActive(leader.get().definitions()))
        .or(() ->
            view.settled()
                ? Optional.empty()
                : Optional.of("not settled: " + PlanWords.of(view.plan())))
        .or(() ->
            Operators.standing(
                    leader.get().core().controller().record(), leader.get().definitions())
                .map(order -> "an order stands: " + order)
                .findFirst());
  }

  private static Optional<String> whyNotRedundant(SimulatedVolume volume, SimulatedDaemon leader) {
    if (!volume.servers().stream().allMatch(server -> server.replica().isInSync())) {
      return Optional.of("the replicas are not in sync: " + volume.servers());
    }
    if (volume.servers().stream()
        .noneMatch(server -> server.isOpen() && server.replica().read().isPresent())) {
      return Optional.of(volume.user() + " does not write: " + volume.servers());
    }
    return leader.core().controller().record().outdatedReplicas(volume.name()).keySet().stream()
        .findFirst()
        .map(node -> "the replica on " + node + " is still marked as outdated");
  }

  private Optional<String> removedButActive(Definitions definitions) {
    Set<String> configured =
        Blueprint.duties(definitions).stream()
            .map(duty -> Blueprint.service(duty.id()))
            .collect(Collectors.toSet());
    return world.machines().stream()
        .flatMap(machine ->
            machine.truth().entrySet().stream()
                .filter(e -> e.getValue().isActive() && !configured.contains(e.getKey()))
                .map(e -> e.getKey() + " was removed, but is active on " + machine))
        .findFirst();
  }

  private String waits() {
    StringBuilder text = new StringBuilder();
    for (Machine machine : world.machines()) {
      text.append(machine)
          .append(": ")
          .append(
              machine
                  .daemon()
                  .map(d -> d.core().agreement().view().waitsFor())
                  .orElse(machine.isPowered() ? "no daemon" : "no power"))
          .append("; ");
    }
    return text.toString();
  }

  private static Optional<String> wrong(Duty duty, List<Machine> members) {
    List<Instance> instances =
        members.stream().map(machine -> machine.instance(Blueprint.service(duty.id()))).toList();
    long up = instances.stream().filter(Instance::isUp).count();
    long promoted = instances.stream().filter(Instance::isUpPromoted).count();
    long wanted =
        switch (duty.spread()) {
          case ONCE -> 1;
          case PAIR -> 2;
          case EVERYWHERE, ONE_PROMOTED -> members.size();
        };
    if (up != wanted) {
      return Optional.of(duty.id() + " runs " + up + " times, not " + wanted);
    }
    return (duty.spread() == Spread.ONE_PROMOTED || duty.spread() == Spread.PAIR) && promoted != 1
        ? Optional.of(duty.id() + " is promoted " + promoted + " times")
        : Optional.empty();
  }
}
