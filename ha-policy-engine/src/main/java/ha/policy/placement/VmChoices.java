package ha.policy.placement;

import ha.model.Role;
import ha.model.definition.OptionNames;
import ha.model.ledger.StalledDisks;
import ha.model.vm.VmOperation.VmMigration;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Claim;
import ha.policy.vms.VmProblem.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The things that a plan may do with one typed VM. */
final class VmChoices {
  /** A migration that an earlier plan has begun costs less, so that the next plan continues it. */
  private static final int MOVE = 2;

  private static final int RECORDED_MOVE = 1;

  /** Outweighs any preference, but not a request for that server. */
  private static final int BESIDE_HANGING_DISK = Scores.INFINITY / 2;

  final VmState state;
  private final Placements places;
  private final Resource vm;
  private final VmHints hints;

  /** The nodes on which it can run, with the sum of its scores and those of its volumes. */
  private final Map<Node, Long> scores = new HashMap<>();

  /** True if its replicas have yet to start. It then only keeps lower priorities from its room. */
  final boolean waitsForReplicas;

  /**
   * Collects the candidates.
   *
   * @param promotable for each volume, the nodes on which it can be promoted, with their scores
   */
  VmChoices(VmState state, List<Map<Node, Integer>> promotable, VmHints hints) {
    this.state = state;
    this.places = state.places();
    this.vm = state.vm();
    this.hints = hints;
    for (Node node : places.facts.nodes) {
      if (isAllowed(node) && promotable.stream().allMatch(volume -> volume.containsKey(node))) {
        long promotion =
            promotable.stream().mapToLong(volume -> volume.getOrDefault(node, 0)).sum();
        scores.put(node, places.score(vm, node) + promotion);
      }
    }
    waitsForReplicas = scores.isEmpty() && vm.active.isEmpty();
    if (waitsForReplicas) {
      places.facts.nodes.stream()
          .filter(
              node -> isAllowed(node) && state.volumes().stream().allMatch(v -> startsOn(v, node)))
          .forEach(node -> scores.put(node, 0L));
    }
  }

  private boolean isAllowed(Node node) {
    return node.availableFor(vm)
        && (places.score(vm, node) >= 0
            || (state.runs() && node == state.source() && state.isOnlyAskedToLeave(node)));
  }

  private boolean startsOn(Resource volume, Node node) {
    Resource replica = places.instanceOn(volume, node);
    return replica != null
        && replica.managed
        && (!replica.isActive() || replica.pendingStart != null);
  }

  /** The only choice of a VM that the search does not place. */
  static Choice unplaced(VmState state) {
    Node source = state.source();
    return source == null ? Choice.OFF : Choice.fixed(Step.STAY, source.index);
  }

  boolean isCandidate(Node node) {
    return scores.containsKey(node);
  }

  long score(Node node) {
    return scores.getOrDefault(node, (long) -Scores.INFINITY);
  }

  /** Whether it runs, and may keep running where it is. */
  boolean isResident() {
    Node source = state.source();
    return state.isWanted() && state.runs() && source != null && isCandidate(source);
  }

  boolean isStuck() {
    return hints.stuck().contains(vm.id);
  }

  boolean isLive() {
    return state.isLive() && !hints.cold().contains(vm.id);
  }

  /**
   * The choices, beginning with the one that needs no room.
   *
   * @param isPreferred whether the VM's own scores ask for a move to that node
   * @param yields true if it may also migrate for a rule, or to make room
   * @param displaceable true if it may stop for a higher priority
   */
  List<Choice> all(Predicate<Node> isPreferred, boolean yields, boolean displaceable) {
    Node target = vm.partialTarget;
    Node home = state.home();
    if (!vm.managed || isStuck()) {
      return List.of(unplaced(state));
    } else if (!state.isWanted()) {
      boolean returns = home != null && state.has(OptionNames.Internal.RESTARTING);
      return List.of(returns && home != null ? Choice.fixed(Step.STAY, home.index) : Choice.OFF);
    } else if (target != null && isCandidate(target) && Placer.arrives(places, vm)) {
      return List.of(Choice.fixed(Step.ARRIVE, target.index));
    }
    List<Choice> choices = new ArrayList<>();
    boolean resident = isResident();
    choices.add(resident && home != null ? on(home, Step.STAY, Claim.RESIDENT, home) : off(home));
    List<Node> nodes = places.facts.nodes.stream().filter(this::isCandidate).toList();
    boolean mayRestart = !hints.postponed().contains(vm.id);
    for (Node node : nodes) {
      boolean moves = !resident || (mayRestart && isPreferred.test(node)) || (yields && isLive());
      if (state.runs() && node != home && moves && (!resident || vm.pendingStart == null)) {
        Claim claim = resident ? Claim.RESIDENT : Claim.EVICTED;
        choices.add(on(node, isLive() ? Step.MIGRATE : Step.START, claim, home));
      }
    }
    if (!resident || displaceable) {
      nodes.stream()
          .filter(node -> !(state.runs() && node == home))
          .forEach(node -> choices.add(on(node, Step.START, Claim.STOPPED, home)));
    }
    if (resident && displaceable) {
      choices.add(off(home));
    }
    return List.copyOf(choices);
  }

  private static Choice off(@Nullable Node home) {
    return Choice.off(home == null ? 0 : MOVE);
  }

  private Choice on(Node node, Step step, Claim claim, @Nullable Node home) {
    boolean recorded = step == Step.MIGRATE && isRecordedTarget(node);
    int moves = home == null || home == node ? 0 : recorded ? RECORDED_MOVE : MOVE;
    long score = score(node) + (recorded ? stickiness(node) : 0);
    // The volume of a stopped VM stays promoted, so its promotion score does not show the fault.
    if (step == Step.START && StalledDisks.areIn(node.attributes)) {
      score -= BESIDE_HANGING_DISK;
    }
    boolean promotes = step == Step.START && !state.isPromotedOn(node);
    return new Choice(step, node.index, claim, score, moves, promotes);
  }

  /** The part of a choice's score that only keeps the VM there, or on its way there. */
  int stickiness(Node node) {
    boolean sticks = node == state.source() || isRecordedTarget(node);
    return sticks && places.score(vm, node) < Scores.INFINITY && vm.role != Role.STOPPED
        ? Math.min(vm.stickiness, Scores.INFINITY - 1)
        : 0;
  }

  private boolean isRecordedTarget(Node node) {
    Node source = state.source();
    return source != null
        && places.facts.snapshot.operations().stream()
            .anyMatch(operation ->
                operation instanceof VmMigration migration
                    && migration.resource().equals(vm.id)
                    && migration.source().equals(source.name)
                    && migration.target().equals(node.name));
  }
}
