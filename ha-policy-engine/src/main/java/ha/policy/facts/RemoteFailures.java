package ha.policy.facts;

import ha.model.Durations;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.time.Duration;

/** Failure handling for remote connections. */
public final class RemoteFailures {
  private RemoteFailures() {}

  /** Whether a failed connection is retried only after a delay. */
  public static boolean reconnects(DecisionFacts facts, Resource connection) {
    return !reconnectInterval(facts, connection).isZero();
  }

  /** A connection failure does not expire until the remote node has been fenced. */
  static boolean waitsForFence(DecisionFacts facts, Resource connection, OperationRecord op) {
    boolean watched = op.operation().equals("monitor") && !op.interval().isZero();
    return watched
        && facts.options.fencing()
        && connection.isRemoteConnection()
        && reconnects(facts, connection)
        && connection.remoteNode.map(node -> node.standing != Standing.FENCED).orElse(false);
  }

  /** The delay before a failed connection is retried. Zero means no delay. */
  static Duration reconnectInterval(DecisionFacts facts, Resource connection) {
    String text = connection.parameters(facts.rules, null).get("reconnect_interval");
    return text == null ? Duration.ZERO : Durations.readAny(text).orElse(Duration.ZERO);
  }
}
