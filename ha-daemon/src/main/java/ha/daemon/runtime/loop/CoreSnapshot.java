package ha.daemon.runtime.loop;

import ha.daemon.controller.Controller;
import ha.daemon.core.NodeCore;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.plan.PlannedAction;
import ha.storage.snapshot.SnapshotKeeper;
import java.util.List;
import java.util.Optional;

/**
 * An immutable copy of the core's state for background tasks.
 *
 * @param mayAct this node had its lease when the copy was made; see {@link DaemonTasks#current}
 * @param recent this node may act, and {@code record} lists its current incarnation as a member
 * @param settled this node leads, and no action is planned or in progress
 * @param fencing this node is fencing another one
 * @param operations the operations that this node's agents have not completed
 */
public record CoreSnapshot(
    ClusterRecord record,
    Optional<Definitions> definitions,
    Term term,
    int format,
    boolean mayAct,
    boolean recent,
    boolean leading,
    boolean settled,
    boolean fencing,
    List<PlannedAction.Operation> operations) {
  /** Differs from every real state, so that the first tick counts as a change. */
  static final CoreSnapshot NONE =
      new CoreSnapshot(
          ClusterRecord.EMPTY,
          Optional.empty(),
          Term.NONE,
          -1,
          false,
          false,
          false,
          false,
          false,
          List.of());

  /** Only the core's thread may call this. */
  public static CoreSnapshot of(NodeCore core, NodeName self, boolean fencing, MonoTime now) {
    Controller controller = core.controller();
    boolean mayAct = core.mayAct(now);
    return new CoreSnapshot(
        controller.record(),
        controller.definitions(),
        controller.term(),
        core.agreement().format(),
        mayAct,
        mayAct && SnapshotKeeper.isRecent(controller.record(), self, core.incarnation()),
        controller.isLeading(),
        controller.isSettled(),
        fencing,
        controller.operations());
  }

  /** The number of the active configuration, or 0. */
  public long revision() {
    return record.revision().map(Revision::number).orElse(0L);
  }

  // A comparison by value would make each tick's cost depend on the size of the cluster.
  @SuppressWarnings("ReferenceEquality")
  boolean isSameAs(CoreSnapshot other) {
    return record == other.record
        && definitions.orElse(null) == other.definitions.orElse(null)
        && term.equals(other.term)
        && format == other.format
        && mayAct == other.mayAct
        && recent == other.recent
        && leading == other.leading
        && settled == other.settled
        && fencing == other.fencing
        && operations.equals(other.operations);
  }

  /** True while this node takes part in a failover, or probes or starts resources. */
  boolean isBusy() {
    for (PlannedAction.Operation running : operations) {
      if (running.interval().isZero()
          && List.of("monitor", "start", "promote", "notify").contains(running.operation())) {
        return true;
      }
    }
    return fencing;
  }
}
