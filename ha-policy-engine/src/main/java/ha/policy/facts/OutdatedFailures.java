package ha.policy.facts;

import ha.model.history.OperationOutcome;
import ha.model.plan.Reason;
import ha.model.snapshot.OperationRecord;
import ha.policy.facts.DecisionFacts.Obsolete;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Clears failures that occurred with parameters that have since changed. A Pacemaker history stores
 * the last failure separately, whether or not it is part of the fail count.
 */
public final class OutdatedFailures {
  private static final Set<String> CHECKED = Set.of("start", "monitor");

  private OutdatedFailures() {}

  static void read(DecisionFacts facts, Resource r, Node node, OperationRecord op) {
    boolean placeMatters = r.isConnection() && r.parent != null;
    if (!placeMatters) {
      find(facts, r, node, op, Optional.empty(), facts.obsolete);
    }
  }

  /**
   * Runs after placement, because the parameters of a container connection depend on its host.
   *
   * @param hostOf returns the host of a connection's container
   */
  public static List<Obsolete> ofConnections(
      DecisionFacts facts, Function<Resource, Optional<Node>> hostOf) {
    List<Obsolete> found = new ArrayList<>();
    for (BundleReplica replica : facts.bundles.all()) {
      for (Resource connection : replica.connection().stream().toList()) {
        for (Node node : facts.nodes) {
          node.history().stream()
              .filter(op -> op.resource().equals(connection.id))
              .forEach(op -> find(facts, connection, node, op, hostOf.apply(connection), found));
        }
      }
    }
    return found;
  }

  /** For native histories, in which a probe is never a failure. */
  private static boolean isFailure(OperationRecord op) {
    return !op.key().probes() && OperationOutcome.of(op).isFailure();
  }

  private static void find(
      DecisionFacts facts,
      Resource r,
      Node node,
      OperationRecord op,
      Optional<Node> host,
      List<Obsolete> found) {
    if (!node.sound() || node.pending || node.maintenance) {
      return;
    }
    boolean ours = !HistoryReader.isPacemakers(node.attributes);
    if (ours && bansByItself(op) && looksAgain(facts, r, node, op, host)) {
      found.add(new Obsolete(r, node, false, why(r)));
    }
    boolean failed =
        op.imported().lastFailure()
            || op.status() == OperationRecord.Status.ERROR
            || (ours && isFailure(op));
    boolean counted = op.imported().lastFailure() || FailCounts.effective(facts, r, node) > 0;
    boolean expired =
        !r.failureTimeout.isZero()
            && !RemoteFailures.reconnects(facts, r)
            && FailCounts.old(facts, r, node, op);
    if (failed
        && counted
        && !expired
        && !r.orphan
        && r.managed
        && CHECKED.contains(op.operation())
        && ParameterComparison.differs(facts, r, node, op, host)) {
      found.add(new Obsolete(r, node, true, why(r)));
    }
  }

  /** The reason for clearing an outdated failure. */
  public static Reason why(Resource r) {
    return Reason.of(
        "failures", "the configuration of " + r.base() + " has changed since it failed");
  }

  /** Whether this entry bans the resource from the node for as long as it is in the history. */
  private static boolean bansByItself(OperationRecord op) {
    return (op.operation().equals("start") || op.key().probes())
        && switch (OperationOutcome.of(op)) {
          case FAILED_HERE, FAILED_EVERYWHERE -> true;
          case NOTHING, UNDER_WAY, AS_EXPECTED, FAILED -> false;
        };
  }

  /** After a hard error with old parameters, the rest of the history is outdated too. */
  private static boolean looksAgain(
      DecisionFacts facts, Resource r, Node node, OperationRecord failed, Optional<Node> host) {
    boolean came =
        node.history().stream()
            .filter(op -> op.resource().equals(failed.resource()))
            .filter(op -> op.operation().equals("start") || op.operation().equals("migrate_from"))
            .anyMatch(op -> op.callId() > failed.callId());
    return !came
        && !r.orphan
        && r.managed
        && ParameterComparison.differs(facts, r, node, failed, host);
  }
}
