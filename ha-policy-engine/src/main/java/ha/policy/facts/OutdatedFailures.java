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
 * Failures with other parameters than those defined now say nothing of these: they are cleared. A
 * history of Pacemaker keeps the last failure apart, whether or not it is counted.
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
   * After placement: parameters of connections into containers hold where these are.
   *
   * @param hostOf where the container of a connection is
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

  /** In our own history, where a probe is no failure whatever it found. */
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

  /** That what failed is defined otherwise now. */
  public static Reason why(Resource r) {
    return Reason.of(
        "failures", "the configuration of " + r.base() + " has changed since it failed");
  }

  /** Whether the node is no place for the resource as long as its history holds this. */
  private static boolean bansByItself(OperationRecord op) {
    return (op.operation().equals("start") || op.key().probes())
        && switch (OperationOutcome.of(op)) {
          case FAILED_HERE, FAILED_EVERYWHERE -> true;
          case NOTHING, UNDER_WAY, AS_EXPECTED, FAILED -> false;
        };
  }

  /** It could not run there as it was defined; what else is known of it is about that as well. */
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
