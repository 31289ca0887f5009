package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.NoPromotionScore;
import ha.model.plan.Plan;
import ha.model.plan.Plan.Ordering;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem;
import ha.model.plan.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Joins two plans, of which the second starts from the result of the first. Clone instances can be
 * renumbered in between, so they are matched by node. Their reasons name no instance number.
 */
final class JoinedPlans {
  private final Plan first;
  private final Plan second;

  /** The first plan's decision for each instance, keyed by its name in the second plan. */
  private final Map<ResourceId, Decision> before = new LinkedHashMap<>();

  /** Decisions for instances that the second plan lacks, such as stopped orphans. */
  private final List<Decision> gone = new ArrayList<>();

  /** Identifies an instance by its node at the start of the second plan. */
  private record Copy(ResourceId base, Optional<NodeName> node) {}

  private JoinedPlans(Plan first, Plan second) {
    this.first = first;
    this.second = second;
    Map<Copy, Decision> placed = new LinkedHashMap<>();
    first.decisions().forEach(d -> placed.put(new Copy(d.base(), d.to()), d));
    for (Decision then : second.decisions()) {
      Decision same = placed.get(new Copy(then.base(), then.from()));
      if (then.from().isPresent() && same != null) {
        before.put(then.resource(), same);
      }
    }
    Set<ResourceId> found = new HashSet<>();
    before.values().forEach(d -> found.add(d.resource()));
    Map<ResourceId, Deque<Decision>> others = new LinkedHashMap<>();
    first.decisions().stream()
        .filter(d -> !found.contains(d.resource()))
        .forEach(d -> others.computeIfAbsent(d.base(), b -> new ArrayDeque<>()).add(d));
    for (Decision then : second.decisions()) {
      Deque<Decision> left = others.get(then.base());
      if (left != null && !left.isEmpty()) {
        before.computeIfAbsent(then.resource(), r -> left.remove());
      }
    }
    others.values().forEach(gone::addAll);
  }

  /**
   * Returns the combined plan.
   *
   * @param news the indexes of the actions in {@code first} that caused the second plan
   */
  static Plan of(Plan first, Plan second, List<Integer> news) {
    JoinedPlans joined = new JoinedPlans(first, second);
    return new Plan(
        second.placement(),
        Stream.concat(second.decisions().stream().map(joined::decision), joined.gone.stream())
            .toList(),
        joined.actions(),
        joined.orders(news),
        joined.problems());
  }

  /** Drops the first plan's resource problems, which may be resolved. Keeps its node problems. */
  private List<Problem> problems() {
    return Stream.concat(
            first.problems().stream().filter(p -> p.resource().isEmpty()),
            second.problems().stream())
        .distinct()
        .toList();
  }

  /** Each operation of the second plan follows its resource's earlier ones, or else the news. */
  private List<Ordering> orders(List<Integer> news) {
    int shift = first.actions().size();
    Map<ResourceId, List<Integer>> begun = new LinkedHashMap<>();
    for (int i = 0; i < shift; i++) {
      if (first.actions().get(i) instanceof PlannedAction.Operation op
          && !op.operation().equals("monitor")) {
        begun.computeIfAbsent(op.base(), b -> new ArrayList<>()).add(i);
      }
    }
    List<Ordering> orders = new ArrayList<>(first.orders());
    second.orders().forEach(o -> orders.add(new Ordering(o.before() + shift, o.after() + shift)));
    for (int i = 0; i < second.actions().size(); i++) {
      if (second.actions().get(i) instanceof PlannedAction.Operation op) {
        for (int before : begun.getOrDefault(op.base(), news)) {
          orders.add(new Ordering(before, i + shift));
        }
      }
    }
    return orders;
  }

  private List<PlannedAction> actions() {
    return Stream.concat(first.actions().stream(), second.actions().stream()).toList();
  }

  private Decision decision(Decision then) {
    Decision earlier = before.get(then.resource());
    if (earlier == null) {
      return then;
    }
    boolean same =
        then.kind() == Decision.Kind.STAY
            || (then.kind() == Decision.Kind.REMAIN_STOPPED && earlier.from().isPresent());
    Decision.Kind kind = earlier.from().isPresent() ? then.kind() : fromNowhere(then.kind());
    List<Reason> reasons =
        earlier.reasons().stream().filter(r -> !(r.meaning() instanceof NoPromotionScore)).toList();

    return new Decision(
        then.resource(),
        then.base(),
        same ? earlier.kind() : kind,
        earlier.from(),
        then.to(),
        earlier.activeOn(),
        then.blocked(),
        same ? reasons : then.reasons(),
        earlier.to().equals(then.to()) ? earlier.nodes() : then.nodes());
  }

  /** The combined decision for a resource that was stopped before the first plan. */
  private static Decision.Kind fromNowhere(Decision.Kind kind) {
    return switch (kind) {
      case MOVE, MIGRATE, RESTART, RECOVER, RELOAD -> Decision.Kind.START;
      case STOP -> Decision.Kind.REMAIN_STOPPED;
      case STAY, REMAIN_STOPPED, START, PROMOTE, DEMOTE, RE_PROMOTE -> kind;
    };
  }
}
