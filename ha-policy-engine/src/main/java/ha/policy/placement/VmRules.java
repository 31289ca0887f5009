package ha.policy.placement;

import ha.model.plan.Meaning.Awaits;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Translates the constraints between typed VMs into the rules of the search, and back. */
final class VmRules {
  private final VmStructure structure;
  private final Map<Resource, Integer> index = new HashMap<>();

  /** Equal rules with a score add up, so the list may repeat a key of the maps. */
  private final List<Rule> rules = new ArrayList<>();

  private final Map<Rule, Colocation> colocations = new HashMap<>();
  private final Map<Rule, Need> needs = new LinkedHashMap<>();
  private final Set<Resource> followers = new LinkedHashSet<>();

  VmRules(VmStructure structure) {
    this.structure = structure;
    structure.vms.forEach(vm -> index.put(vm, index.size()));
    Map<String, Set<Resource>> groups = new HashMap<>();
    for (Colocation c : structure.rules) {
      if (c.mandatory()) {
        // A chain of pairs would come apart at a member that is off.
        Set<Resource> group = groups.computeIfAbsent(c.id(), _ -> new LinkedHashSet<>());
        join(group, c.primary(), c);
        join(group, c.dependent(), c);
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

  private void join(Set<Resource> group, Resource vm, Colocation c) {
    if (!group.contains(vm)) {
      group.forEach(other -> add(new Rule(Bond.TOGETHER, of(vm), of(other), 0), c));
      group.add(vm);
      followers.add(vm);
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
    return followers.contains(vm);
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
      return ColocationScores.reason(c, other, relation, detail, score);
    }
    var order = Objects.requireNonNull(needs.get(rule)).constraint();
    return Reason.of(
            "order", new Awaits(other.id, "order " + order.id() + ": " + other + " is not running"))
        .by(order.id(), order.position());
  }
}
