package ha.policy.placement;

import ha.model.Score;
import ha.model.definition.Constraint.Discovery;
import ha.model.definition.OptionNames;
import ha.model.plan.Problem;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.FailureLimit;
import ha.model.plan.ResourceProblems.ResourceBanned;
import ha.model.plan.ResourceProblems.Retry;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.NodeState.FailureCount;
import ha.policy.facts.FailCounts;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Retries;
import ha.policy.facts.Scores;
import ha.policy.options.OptionValues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Phase: applies stickiness, failures and node health to the scores. */
public final class NodeScoring {
  private NodeScoring() {}

  public static void apply(Placements places, RetryPermits permits) {
    for (Resource r : places.facts.primitives) {
      stickiness(places, r);
      fences(places, r);
      failures(places, r, permits);
      exclusiveDiscovery(places, r);
    }
    for (Node node : places.facts.nodes) {
      if (node.health != 0) {
        health(places, node);
      }
    }
  }

  /** Bans resources from the nodes that cannot run them, unless they already run there. */
  public static void ban(Placements places, List<CannotRun> bans) {
    if (bans.isEmpty()) {
      return;
    }
    Map<String, List<Resource>> instances =
        places.facts.primitives.stream().collect(Collectors.groupingBy(r -> r.base().value()));
    for (CannotRun ban : bans) {
      List<Resource> all = instances.getOrDefault(ban.resource(), List.of());
      for (Node node : places.facts.nodes) {
        if (node.name.equals(ban.node()) && all.stream().noneMatch(r -> r.active.contains(node))) {
          all.forEach(r -> places.ban(r, node, Reason.of("cannot-run", ban.text())));
        }
      }
    }
  }

  private static void stickiness(Placements places, Resource r) {
    if (!r.managed || r.active.size() != 1 || r.stickiness == 0) {
      return;
    }
    Node node = r.active.getFirst();
    if (places.facts.options.symmetric() || places.allows(r, node)) {
      String text = r.base() + " already runs on " + node + " (stickiness)";
      places.scores(r).add(node.index, r.stickiness, reason("stickiness", text, r.stickiness));
    }
  }

  /** Applies the health score like a location constraint on each top-level resource. */
  private static void health(Placements places, Node node) {
    Reason reason = reason("health", "health score of " + node, node.health);
    for (Resource r : places.resources) {
      // A health agent must also run on unhealthy nodes.
      if (node.health > 0
          || !OptionValues.flag(r.options, OptionNames.Resource.ALLOW_UNHEALTHY_NODES, false)) {
        health(places, r, node, reason);
      }
    }
  }

  private static void health(Placements places, Resource r, Node node, Reason reason) {
    if (Locations.possible(places, r, node)) {
      places.scores(r).add(node.index, node.health, reason);
    }
    for (Resource part : Locations.parts(r, false)) {
      health(places, part, node, reason);
      if (r.together) {
        return; // the others follow the first
      }
    }
  }

  /** A resource with exclusive discovery runs only on the nodes where it is probed. */
  private static void exclusiveDiscovery(Placements places, Resource r) {
    if (!places.of(r).exclusiveDiscovery && !places.of(r.top()).exclusiveDiscovery) {
      return;
    }
    for (Node node : places.facts.nodes) {
      if (places.scores(r).discovery(node.index) != Discovery.EXCLUSIVE) {
        String text =
            r.base()
                + " may run only on other nodes, whose location constraints set 'discovery:"
                + " exclusive'";
        places.ban(r, node, Reason.of("discovery", text));
      }
    }
  }

  /** A resource does not return to a node that was fenced because of it (safety rule S8). */
  private static void fences(Placements places, Resource r) {
    for (Node node : places.facts.nodes) {
      Optional<FailureCount> cause = FailCounts.causedFence(r, node);
      if (cause.isPresent()) {
        ban(
            places,
            r,
            node,
            new ResourceBanned(
                r.base(),
                node.name,
                FailureLimit.FENCING,
                cause.get().operation(),
                cause.get().count(),
                Score.of(r.migrationThreshold),
                Retry.NONE,
                Duration.ZERO),
            Optional.empty());
      }
    }
  }

  private static void failures(Placements places, Resource r, RetryPermits permits) {
    if (r.migrationThreshold == 0 || r.failureIgnored || (!r.managed && !r.blocked)) {
      return;
    }
    for (Node node : places.facts.nodes) {
      int count = withFillers(places, r, node);
      if (count <= 0
          || count < r.migrationThreshold
          || forgiven(places, r, node)
          || Retries.mayRun(places.facts, r, node, permits.allow(r, node))) {
        continue;
      }
      ResourceBanned banned =
          new ResourceBanned(
              r.base(),
              node.name,
              limit(r, node, count),
              "",
              Score.of(count),
              Score.of(r.migrationThreshold),
              retry(places, r, node),
              r.failureTimeout);
      ban(places, r, node, banned, Retries.next(places.facts, r, node));
    }
  }

  private static void ban(
      Placements places, Resource r, Node node, ResourceBanned why, Optional<Instant> retryAt) {
    places.banWhole(r.orAnonymousClone(), node, Reason.of("failures", why.text()));
    places.facts.problem(Problem.Severity.WARNING, r, node, why, retryAt);
  }

  private static FailureLimit limit(Resource r, Node node, int count) {
    if (FailCounts.failures(r, node).stream().anyMatch(FailureCount::isCrashLoop)) {
      return FailureLimit.CRASH_LOOP;
    }
    return count < Scores.INFINITY ? FailureLimit.MIGRATION_THRESHOLD : FailureLimit.SINGLE_FAILURE;
  }

  private static Retry retry(Placements places, Resource r, Node node) {
    if (Retries.at(places.facts, r, node).isEmpty()) {
      return Retry.NONE;
    }
    return Retries.next(places.facts, r, node).isPresent()
        ? Retry.SCHEDULED
        : Retry.IF_NO_OTHER_NODE;
  }

  /** The failures are about to be cleared. */
  private static boolean forgiven(Placements places, Resource r, Node node) {
    return places.facts.obsolete.stream()
        .anyMatch(known -> known.failuresOnly() && known.resource() == r && known.node() == node);
  }

  /** The fail count of a container includes the failures of the resources in it. */
  private static int withFillers(Placements places, Resource r, Node node) {
    int count = FailCounts.effective(places.facts, r, node);
    for (int i = 0; i < r.fillers.size(); i++) {
      count = Scores.sum(count, FailCounts.effective(places.facts, r.fillers.get(i), node));
    }
    return count;
  }

  private static Reason reason(String rule, String text, int score) {
    return Reason.of(rule, text).scoring(Score.of(score));
  }
}
