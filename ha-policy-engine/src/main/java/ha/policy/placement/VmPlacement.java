package ha.policy.placement;

import ha.model.Phrases;
import ha.model.Role;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Decision;
import ha.model.plan.Reason;
import ha.policy.facts.ClusterOptions.PlacementStrategy;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.placement.VmSteps.VmStep;
import ha.policy.vms.VmLayout;
import ha.policy.vms.VmPlacer;
import ha.policy.vms.VmPlan;
import ha.policy.vms.VmProblem;
import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Claim;
import ha.policy.vms.VmProblem.Step;
import ha.policy.vms.VmProblem.Vm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Phase: places the replicas of the typed VMs, then the VMs, and then the promotions (ADR 15). This
 * class translates between the scheduler and {@link VmPlacer}.
 */
final class VmPlacement {
  private final Placements places;
  private final Placer placer;
  private final VmHints hints;
  private final VmStructure structure;
  private final VmRules rules;
  private final VmLimits limits;
  private final boolean upgraded;
  private final Map<Resource, List<Long>> needs = new HashMap<>();

  /** The VMs of this round and of the earlier ones. */
  private final Map<Resource, VmChoices> choices = new LinkedHashMap<>();

  private final Map<Resource, Choice> decided = new HashMap<>();
  private final Set<Resource> displaced = new HashSet<>();
  private VmPlan plan;

  VmPlacement(Placements places, Placer placer, VmHints hints) {
    this.places = places;
    this.placer = placer;
    this.hints = hints;
    structure = new VmStructure(places);
    rules = new VmRules(structure);
    limits = new VmLimits(places, structure);
    upgraded = PlacementMode.of(places.facts.definitions) == PlacementMode.UPGRADED;
    structure.vms.forEach(vm -> needs.put(vm, limits.needs(vm)));
    plan = place(structure.rounds.isEmpty() ? List.of() : structure.rounds.getFirst());
    structure.rounds.stream().skip(1).forEach(round -> plan = place(round));
  }

  private VmState state(Resource vm) {
    return new VmState(
        places, vm, structure.volumesOf(vm).stream().map(Colocation::primary).toList());
  }

  private VmPlan place(List<Resource> round) {
    List<Resource> volumes =
        round.stream().flatMap(vm -> state(vm).volumes().stream()).distinct().toList();
    Map<Resource, Map<Node, Integer>> promotable = placer.placeReplicas(volumes, structure::isVm);
    for (Resource vm : round) {
      placer.followAllExcept(vm, structure.volumesOf(vm));
      VmState state = state(vm);
      List<Map<Node, Integer>> own =
          state.volumes().stream().map(v -> promotable.getOrDefault(v, Map.of())).toList();
      choices.put(vm, new VmChoices(state, own, hints));
    }
    VmPlan found = withDisplacement(search(_ -> false, Set.of()), round);
    VmReasons reasons = new VmReasons(places, structure, rules, limits, found);
    Map<Resource, Node> promoted = new HashMap<>();
    for (Resource vm : round) {
      VmChoices own = choicesOf(vm);
      Choice choice = found.of(rules.of(vm));
      decided.put(vm, choice);
      reasons.explain(own, promotable);
      Node node = assign(own, choice, found);
      if (node != null) {
        own.state.volumes().forEach(volume -> promoted.put(volume, node));
      }
    }
    volumes.forEach(volume -> placer.promote(volume, promoted, structure::isVm));
    return found;
  }

  private VmChoices choicesOf(Resource vm) {
    return Objects.requireNonNull(choices.get(vm));
  }

  /** Searches again if a VM that is off may stop others. No other VM gains from those stops. */
  private VmPlan withDisplacement(VmPlan plain, List<Resource> round) {
    List<VmChoices> off =
        round.stream()
            .filter(vm -> isInterrupted(vm, plain.of(rules.of(vm))))
            .filter(vm -> plain.problem().vms().get(rules.of(vm)).choices().size() > 1)
            .map(this::choicesOf)
            .toList();
    if (off.isEmpty() || !structure.vms.stream().allMatch(this::isProbed)) {
      return plain;
    }
    boolean confirmed = round.stream().anyMatch(vm -> state(vm).isDisplaceable());
    int highest = Integer.MIN_VALUE;
    int highestVictim = Integer.MIN_VALUE;
    Set<Resource> unentitled = off.stream().map(own -> own.state.vm()).collect(Collectors.toSet());
    for (VmChoices own : off) {
      Resource vm = own.state.vm();
      boolean victim = own.state.isFenceVictim();
      if ((victim || confirmed) && own.state.isReady() && !own.waitsForReplicas) {
        unentitled.remove(vm);
        highest = Math.max(highest, priority(vm));
        highestVictim = Math.max(highestVictim, victim ? priority(vm) : Integer.MIN_VALUE);
      }
    }
    int confirmedBelow = highest;
    int fencedBelow = highestVictim;
    Predicate<Resource> mayStop =
        vm -> vm.priority < (state(vm).isDisplaceable() ? confirmedBelow : fencedBelow);
    Set<Resource> displaceable =
        withoutNeeded(round.stream().filter(mayStop).collect(Collectors.toSet()));
    return displaceable.isEmpty() ? plain : search(displaceable::contains, unentitled);
  }

  private boolean isInterrupted(Resource vm, Choice choice) {
    return !choice.runs() || (state(vm).runs() && choice.claim() == Claim.STOPPED);
  }

  private boolean isProbed(Resource vm) {
    return places.facts.nodes.stream()
        .noneMatch(node ->
            node.available()
                && places.facts.options.probes()
                && places.discovers(vm, node)
                && !vm.known.contains(node));
  }

  /** A VM stops only if every running VM that needs it may stop too. */
  private Set<Resource> withoutNeeded(Set<Resource> displaceable) {
    boolean removed;
    do {
      removed = false;
      for (VmStructure.Need need : structure.needs) {
        if (need.lasting() && need.vm().isActive() && !displaceable.contains(need.vm())) {
          removed |= displaceable.remove(need.first());
        }
      }
    } while (removed);
    return displaceable;
  }

  private int priority(Resource vm) {
    return hints.unstartable().contains(vm.id) ? Integer.MIN_VALUE : vm.priority;
  }

  /**
   * One search.
   *
   * @param last the VMs that get only the room that is left over
   */
  private VmPlan search(Predicate<Resource> displaceable, Set<Resource> last) {
    List<Vm> vms = new ArrayList<>();
    for (Resource vm : structure.vms) {
      Node source = state(vm).source();
      vms.add(
          new Vm(
              last.contains(vm) ? Integer.MIN_VALUE : priority(vm),
              source == null ? VmProblem.NONE : source.index,
              needs.getOrDefault(vm, List.of()),
              choicesFor(vm, displaceable)));
    }
    List<VmProblem.Rule> all =
        rules.all(vm -> vms.get(rules.of(vm)).choices().stream().anyMatch(c -> !c.runs()));
    boolean spreads = places.facts.options.strategy() != PlacementStrategy.MINIMAL;
    return VmPlacer.place(
        new VmProblem(places.facts.nodes.size(), limits.limits(), vms, all, spreads));
  }

  private List<Choice> choicesFor(Resource vm, Predicate<Resource> displaceable) {
    VmChoices own = choices.get(vm);
    if (own == null || decided.containsKey(vm)) {
      return List.of(decided.getOrDefault(vm, VmChoices.unplaced(state(vm))));
    }
    return own.all(
        node -> isPreferred(vm, node), !upgraded || rules.follows(vm), displaceable.test(vm));
  }

  /** The VMs of one volume move together, so their scores add up. */
  private boolean isPreferred(Resource vm, Node node) {
    long gain = 0;
    for (Resource sharer : structure.sharers(vm)) {
      VmChoices own = choicesOf(sharer);
      Node source = own.state.source();
      if (source != null && own.state.runs()) {
        gain += own.score(node) - own.score(source);
      }
    }
    return gain > 0;
  }

  private @Nullable Node assign(VmChoices own, Choice choice, VmPlan found) {
    Resource vm = own.state.vm();
    Node node =
        choice.runs() && !own.waitsForReplicas ? places.facts.nodes.get(choice.server()) : null;
    if (vm.managed && own.isResident() && choice.claim() == Claim.STOPPED) {
      displaced.add(vm);
      Reason why = displacedBy(vm, found);
      places.of(vm).leaves = why;
      if (node == null) {
        places.of(vm).setNextRole(Role.STOPPED, why);
      }
    }
    places.of(vm).cold = choice.step() == Step.START;
    placer.assign(vm, node);
    return places.assigned(vm);
  }

  private Reason displacedBy(Resource vm, VmPlan found) {
    int server = found.problem().vms().get(rules.of(vm)).source();
    List<Resource> entering =
        structure.vms.stream()
            .filter(other -> other.priority > vm.priority && found.of(rules.of(other)).enters())
            .toList();
    List<Resource> there =
        entering.stream().filter(other -> found.of(rules.of(other)).server() == server).toList();
    List<Resource> higher = there.isEmpty() ? entering : there;
    return Reason.of(
        Decision.DISPLACED,
        vm + " stops to make room for a higher priority: " + Phrases.few(higher, 5, ", "));
  }

  VmSteps steps() {
    List<VmStep> steps = new ArrayList<>();
    boolean contested = !displaced.isEmpty();
    for (Resource vm : structure.vms) {
      int index = rules.of(vm);
      VmState state = state(vm);
      VmChoices own = choices.get(vm);
      Choice choice = plan.of(index);

      Step step = own != null && own.waitsForReplicas ? Step.OFF : choice.step();
      Node source = plan.leaves(index) ? state.source() : null;
      steps.add(new VmStep(vm, state.volumes(), step, source, displaced.contains(vm)));
      contested |= !choice.runs() && plan.problem().vms().get(index).choices().size() > 1;
    }
    List<VmSteps.Wait> waits =
        plan.waits().stream()
            .map(w -> new VmSteps.Wait(steps.get(w.vm()), steps.get(w.other()), w.arrival()))
            .toList();
    return new VmSteps(
        steps, waits, places.facts.nodes.stream().filter(this::isTight).toList(), contested);
  }

  private boolean isTight(Node node) {
    VmProblem.Limit memory = plan.problem().limits().get(node.index);
    long all = plan.problem().vms().stream().mapToLong(vm -> vm.needs().get(node.index)).sum();
    return memory.used() + all > memory.capacity();
  }

  VmLayout layout() {
    List<Node> nodes = places.facts.nodes;
    return VmLayout.of(
        plan,
        new VmLayout.Names(
            structure.vms.stream().map(vm -> vm.id).toList(),
            nodes.stream().map(node -> node.name).toList(),
            nodes.stream().filter(Node::available).map(node -> node.name).toList()),
        (vm, node) -> {
          VmChoices own = choices.get(structure.vms.get(vm));
          return own == null ? 0 : own.stickiness(nodes.get(node));
        });
  }
}
