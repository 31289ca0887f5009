package ha.policy.placement;

import ha.model.Score;
import ha.model.plan.Meaning.Awaits;
import ha.model.plan.Meaning.Together;
import ha.model.plan.Meaning.Together.Relation;
import ha.model.plan.Reason;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.placement.VmStructure.Need;
import ha.policy.vms.VmProblem.Bond;
import ha.policy.vms.VmProblem.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Translates the constraints between typed VMs into the rules of the search, and back. */
final class VmRules {
  private final VmStructure structure;
  private final Map<Resource, Integer> index = new HashMap<>();

  /** Equal rules with a score add up, so the list may repeat a key of the maps. */
  private final List<Rule> rules = new ArrayList<>();

  private final Map<Rule, Colocation> colocations = new HashMap<>();
  private final Map<Rule, Need> needs = new LinkedHashMap<>();

  /** The VMs that each VM must run with, including itself. */
  private final Map<Resource, List<Resource>> groups = new HashMap<>();

  VmRules(VmStructure structure) {
    this.structure = structure;
    structure.vms.forEach(vm -> index.put(vm, index.size()));

    for (Colocation c : structure.rules) {
      if (c.mandatory()) {
        join(c);
      } else if (c.score() <= -Scores.INFINITY) {
        add(new Rule(Bond.APART, of(c.dependent()), of(c.primary()), 0), c);
      } else {
        add(new Rule(Bond.SCORED, of(c.dependent()), of(c.primary()), c.score()), c);
      }
    }
    for (Resource vm : structure.vms) {
      for (Resource other : structure.sharers(vm)) {
        if (of(other) < of(vm)) {
          add(new Rule(Bond.TOGETHER, of(vm), of(other), 0), structure.volumesOf(vm).getFirst());
        }
      }
    }
    structure.needs.forEach(n -> needs.put(new Rule(Bond.NEEDS, of(n.vm()), of(n.first()), 0), n));
  }

  /** Binds all members of both groups, because a chain would come apart at a VM that is off. */
  private void join(Colocation c) {
    List<Resource> some = groups.getOrDefault(c.dependent(), List.of(c.dependent()));
    List<Resource> others = groups.getOrDefault(c.primary(), List.of(c.primary()));
    if (!some.contains(c.primary())) {
      some.forEach(a -> others.forEach(b -> add(new Rule(Bond.TOGETHER, of(a), of(b), 0), c)));
      List<Resource> all = Stream.concat(some.stream(), others.stream()).toList();
      all.forEach(vm -> groups.put(vm, all));
    }
  }

  private void add(Rule rule, Colocation c) {
    if (colocations.putIfAbsent(rule, c) == null || rule.bond() == Bond.SCORED) {
      rules.add(rule);
    }
  }

  int of(Resource vm) {
    return index.getOrDefault(vm, -1);
  }

  /** Whether a {@code together} rule names the VM. */
  boolean follows(Resource vm) {
    return groups.containsKey(vm);
  }

  /**
   * The rules of one search. The ordering stage stops a running VM whose dependency is lost.
   *
   * @param mayBeOff whether the search can leave the VM off
   */
  List<Rule> all(Predicate<Resource> mayBeOff) {
    List<Rule> all = new ArrayList<>(rules);
    needs.forEach((rule, need) -> {
      if (mayBeOff.test(need.vm()) && (need.lasting() || need.vm().active.isEmpty())) {
        all.add(rule);
      }
    });
    return all;
  }

  /** The rule from the viewpoint of one of its VMs, with the state of the other. */
  Reason reason(Rule rule, int vm, Relation relation, String detail, int score) {
    Resource other = structure.vms.get(rule.partnerOf(vm));
    Colocation c = colocations.get(rule);
    if (c != null) {
      return Reason.of("colocation", new Together("the rule " + c.id(), other.id, relation, detail))
          .by(c.id(), c.position())
          .scoring(Score.of(score));
    }
    var order = Objects.requireNonNull(needs.get(rule)).constraint();
    return Reason.of(
            "order", new Awaits(other.id, "order " + order.id() + ": " + other + " is not running"))
        .by(order.id(), order.position());
  }
}
