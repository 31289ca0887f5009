package ha.api;

import ha.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Why a node last rebooted, or its daemon last stopped.
 *
 * @param at the best known time; for {@link Cause#UNKNOWN}, the last recorded activity
 * @param verdict one sentence
 * @param known the evidence, oldest first
 */
public record LastEnd(
    NodeName node, Cause cause, Optional<Instant> at, String verdict, List<Known> known) {
  public LastEnd {
    known = List.copyOf(known);
  }

  /**
   * One fact.
   *
   * @param source {@code black box} of the node, or {@code ledger} of the cluster
   */
  public record Known(Instant at, String source, String text) {
    public static final String CLUSTER_LOG = "ledger";
  }

  public enum Cause {
    /** No stop or reboot is recorded. */
    NONE,
    /** A clean shutdown. */
    ORDERLY,
    /** The cluster or an administrator powered the node off. */
    FENCED,
    /** The node's watchdog reset it. */
    WATCHDOG,
    /** The daemon exited because of a bug. The host kept running. */
    BUG,
    /** The daemon was killed. The host kept running. */
    KILLED,
    /** The node is unreachable, and is not confirmed off. */
    LOST,
    /** No cause is recorded, which suggests a power loss or a kernel crash. */
    UNKNOWN
  }
}
