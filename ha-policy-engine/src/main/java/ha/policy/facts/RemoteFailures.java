package ha.policy.facts;

import ha.model.Durations;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.time.Duration;

/** What is special about the failure of a connection. */
public final class RemoteFailures {
  private RemoteFailures() {}

  /** Whether a failed connection is tried again only after a while. */
  public static boolean reconnects(DecisionFacts facts, Resource connection) {
    return !reconnectInterval(facts, connection).isZero();
  }

  /** A lost connection stays a failure until its node was fenced, however long ago it was lost. */
  static boolean waitsForFence(DecisionFacts facts, Resource connection, OperationRecord op) {
    boolean watched = op.operation().equals("monitor") && !op.interval().isZero();
    return watched
        && facts.options.fencing()
        && connection.isRemoteConnection()
        && reconnects(facts, connection)
        && connection.remoteNode.map(node -> node.standing != Standing.FENCED).orElse(false);
  }

  /** How long to wait before a failed connection is tried again; zero: not at all. */
  static Duration reconnectInterval(DecisionFacts facts, Resource connection) {
    String text = connection.parameters(facts.rules, null).get("reconnect_interval");
    return text == null ? Duration.ZERO : Durations.readAny(text).orElse(Duration.ZERO);
  }
}
