package ha.policy.placement;

import ha.model.Score;
import ha.model.Sizes;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Decision;
import ha.model.plan.Meaning;
import ha.model.plan.Meaning.Together.Relation;
import ha.model.plan.Reason;
import ha.model.plan.VmMisplaced;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.vms.Obstacle;
import ha.policy.vms.VmPlan;
import ha.policy.vms.VmProblem.Bond;
import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records why each typed VM did not get the other nodes, and reports those that are misplaced. */
final class VmReasons {
  private static final String NO_ORDER =
      "no order of migrations fits, because a migrating VM counts on both servers";

  private final Placements places;
  private final VmStructure structure;
  private final VmRules rules;
  private final VmLimits limits;
  private final VmPlan plan;

  /** A violated rule or limit is reported for only one of its VMs. */
  private final Set<Object> reported = new HashSet<>();

  VmReasons(Placements places, VmStructure structure, VmRules rules, VmLimits limits, VmPlan plan) {
    this.places = places;
    this.structure = structure;
    this.rules = rules;
    this.limits = limits;
    this.plan = plan;
  }

  /**
   * Adds the reasons to the VM's scores.
   *
   * @param promotable the nodes on which each volume can be promoted
   */
  void explain(VmChoices own, Map<Resource, Map<Node, Integer>> promotable) {
    Resource vm = own.state.vm();
    int index = rules.of(vm);
    Choice chosen = plan.of(index);
    List<String> obstacles = new ArrayList<>();
    for (Node node : places.facts.nodes) {
      for (Colocation c : structure.volumesOf(vm)) {
        if (places.allows(vm, node)
            && node.availableFor(vm)
            && !promotable.getOrDefault(c.primary(), Map.of()).containsKey(node)) {
          places.ban(vm, node, noReplica(c.primary(), node));
        }
      }
      if (vm.managed && own.state.isWanted() && own.isCandidate(node) && !own.waitsForReplicas) {
        addScoredRules(vm, node, own.state.source());
        if (node.index != chosen.server()) {
          Reason why = whyNot(own, node);
          obstacles.add(why.text());
          places.scores(vm).note(node.index, why);
          if (node == own.state.source() && why.score().isPresent()) {
            boolean yields = why.rule().equals(Decision.MEMORY);
            places.of(vm).leaves = yields ? note(vm + " makes room on " + node) : why;
          }
        }
      }
    }
    if (chosen.step() == Step.STAY && vm.managed && own.isResident()) {
      Node node = places.facts.nodes.get(chosen.server());
      String obstacle =
          obstacles.isEmpty() ? "no other server can run it now" : String.join("; ", obstacles);
      whyLeave(own, node)
          .ifPresent(cause ->
              places.facts.warn(vm, node, new VmMisplaced(vm.id, node.name, cause, obstacle)));
    }
  }

  private void addScoredRules(Resource vm, Node node, @Nullable Node source) {
    int index = rules.of(vm);
    for (Rule rule : plan.rulesOf(index)) {
      if (rule.bond() == Bond.SCORED && plan.of(rule.partnerOf(index)).server() == node.index) {
        Reason reason = rules.reason(rule, index, Relation.THERE, "", rule.score());
        places.scores(vm).note(node.index, reason);
        boolean isCause = rule.score() < 0 ? node == source : node.index == plan.of(index).server();
        if (isCause && source != null && source.index != plan.of(index).server()) {
          String where = node.name.value();
          places.of(vm).leaves = rules.reason(rule, index, Relation.ELSEWHERE, where, rule.score());
        }
      }
    }
  }

  private Reason whyNot(VmChoices own, Node node) {
    int index = rules.of(own.state.vm());
    Optional<Choice> other =
        plan.problem().vms().get(index).choices().stream()
            .filter(choice -> choice.server() == node.index)
            .findFirst();
    if (other.isEmpty()) {
      return note(whyPinned(own));
    }
    boolean unreachable = plan.unreachableServer(index).equals(Optional.of(node.index));
    return switch (plan.obstacle(index, other.get())) {
      case Obstacle.NoRoom full -> noRoom(full).scoring(Score.MINUS_INFINITY);
      case Obstacle.Forbidden forbidden ->
          broken(forbidden.rule(), index).scoring(Score.MINUS_INFINITY);
      case Obstacle.NoOrder _ -> note(NO_ORDER).scoring(Score.MINUS_INFINITY);
      case Obstacle.Worse _ when unreachable -> note(NO_ORDER).scoring(Score.MINUS_INFINITY);
      case Obstacle.Worse worse -> note(text(worse.drawback(), node));
    };
  }

  private static String whyPinned(VmChoices own) {
    Resource vm = own.state.vm();
    if (vm.pendingStart != null || vm.partialTarget != null || !vm.dangling.isEmpty()) {
      return "the current start or migration of " + vm + " finishes first";
    }
    if (own.isStuck()) {
      return vm + " cannot leave its server now, because its stop is blocked";
    }
    return own.isLive()
        ? "no VM migrates for a new reason until the configuration is changed after the upgrade"
        : vm + " cannot migrate live now, and only a preference or a move would restart it";
  }

  private static String text(Obstacle.Drawback drawback, Node node) {
    return switch (drawback) {
      case FEWER_RUNNING -> "another VM could not run with this one on " + node;
      case VIOLATION -> "a rule or a capacity would be violated on " + node;
      case LOWER_SCORE -> "the sum of preferences, rules and stickiness is lower on " + node;
      case MORE_MOVES -> node + " is no better, and would need a move";
      case MEMORY_LESS_EVEN -> "a larger share of the memory would be in use on " + node;
      case NONE -> node + " is equally good";
    };
  }

  private static Reason noReplica(Resource volume, Node node) {
    var meaning = new Meaning.Awaits(volume.id, node + " has no usable replica of its disks");
    return Reason.of("colocation", meaning).scoring(Score.MINUS_INFINITY);
  }

  private static Reason note(String text) {
    return Reason.of(Decision.VM_PLACEMENT, text);
  }

  private Reason noRoom(Obstacle.NoRoom full) {
    VmLimits.Capacity capacity = limits.meaningOf(full.limit());
    return Reason.of(
        capacity.isMemory() ? Decision.MEMORY : "utilization",
        "not enough %s on %s: %s needed, %s free"
            .formatted(
                capacity.kind(),
                capacity.node(),
                amount(full.needed(), capacity),
                amount(full.free(), capacity)));
  }

  private static String amount(long amount, VmLimits.Capacity of) {
    return of.isMemory() ? (amount >> 20) + " MiB" : Sizes.text(amount);
  }

  private Reason broken(Rule rule, int vm) {
    Choice partner = plan.of(rule.partnerOf(vm));
    return partner.runs()
        ? rules.reason(
            rule,
            vm,
            Relation.ELSEWHERE,
            places.facts.nodes.get(partner.server()).name.value(),
            -Scores.INFINITY)
        : rules.reason(rule, vm, Relation.NOWHERE, "", -Scores.INFINITY);
  }

  private Optional<String> whyLeave(VmChoices own, Node node) {
    Resource vm = own.state.vm();
    int index = rules.of(vm);
    if (isAskedToMove(vm, node)) {
      return Optional.of("a move was requested");
    }
    String violated =
        plan.rulesOf(index).stream()
            .filter(rule -> rule.bond() == Bond.APART || rule.bond() == Bond.TOGETHER)
            .filter(rule -> plan.isViolated(rule) && reported.add(rule))
            .map(rule ->
                (rule.bond() == Bond.APART ? "apart from " : "together with ")
                    + structure.vms.get(rule.partnerOf(index)))
            .collect(Collectors.joining(" and "));
    if (!violated.isEmpty()) {
      return Optional.of("it must run " + violated);
    }
    for (int limit = 0; limit < plan.problem().limits().size(); limit++) {
      VmLimits.Capacity capacity = limits.meaningOf(limit);
      if (capacity.node() == node
          && plan.problem().limits().get(limit).typed()
          && plan.free(limit) < 0
          && reported.add(limit)) {
        return Optional.of(
            "the configured %s of %s is exceeded by %s"
                .formatted(capacity.kind(), node, amount(-plan.free(limit), capacity)));
      }
    }
    return plan.unreachableServer(index)
        .map(better -> "it belongs on " + places.facts.nodes.get(better));
  }

  /** The status shows an evacuation, which has a finite score, with its own reasons. */
  private boolean isAskedToMove(Resource vm, Node from) {
    for (Node node : places.facts.nodes) {
      Score asking = node == from ? Score.MINUS_INFINITY : Score.INFINITY;
      for (Reason reason : places.contributions(vm, node)) {
        if (reason.definition().filter(Move::isKey).isPresent()
            && reason.score().equals(Optional.of(asking))) {
          return true;
        }
      }
    }
    return false;
  }
}
