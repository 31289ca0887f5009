package ha.core.api.status;

import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.FenceHistory.Outcome;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.NodeLoss;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fences of the cluster state, with the attempts that were made while there was no leader. */
public final class FenceHistoryBuilder {
  private final ApiView view;
  private final ClusterRecord record;

  public FenceHistoryBuilder(ApiView view) {
    this.view = view;
    this.record = CurrentState.of(view);
  }

  public FenceHistory build() {
    List<LedgerEntry.NodeLost> leaderless =
        new ArrayList<>(
            record.losses().stream().filter(lost -> fenceBegan(lost).isPresent()).toList());
    List<FenceRecord> all = new ArrayList<>();
    for (FenceFact fence : record.fences().reversed()) {
      Optional<LedgerEntry.NodeLost> lost = record.loss(fence.node(), fence.incarnation());
      boolean continues =
          lost.isPresent()
              && !fence.changedAt().isBefore(lost.get().at())
              && leaderless.remove(lost.get());
      all.add(recorded(fence, lost.filter(_ -> continues)));
    }
    for (LedgerEntry.NodeLost lost : leaderless) {
      if (isWaitedFor(lost) || !lost.failedFences().isEmpty()) {
        FenceRecord fence = unconfirmed(lost);
        all.add(
            (int) all.stream().takeWhile(f -> f.ordered().isAfter(fence.ordered())).count(), fence);
      }
    }
    return new FenceHistory(all);
  }

  private FenceRecord recorded(FenceFact fence, Optional<LedgerEntry.NodeLost> lost) {
    boolean unknown = fence.state() == FenceFact.State.ORDERED && isOver(fence);
    return new FenceRecord(
        fence.node(),
        fence.incarnation(),
        lost.flatMap(FenceHistoryBuilder::fenceBegan)
            .filter(fence.orderedAt()::isAfter)
            .orElse(fence.orderedAt()),
        Optional.of(fence.changedAt()).filter(_ -> fence.state() == FenceFact.State.CONFIRMED),
        switch (fence.state()) {
          case ORDERED -> unknown ? Outcome.FAILED : Outcome.UNDER_WAY;
          case FAILED -> Outcome.FAILED;
          case CONFIRMED -> Outcome.CONFIRMED;
        },
        fence.by(),
        fence.requestedBy().orElse(LedgerEntry.CLUSTER),
        lost.filter(_ -> fence.reason().equals(fence.detail()))
            .map(LedgerEntry.NodeLost::how)
            .orElse(fence.reason()),
        unknown
            ? "the fence was interrupted or canceled before a device reported a result"
            : fence.detail(),
        fence.attempts() + lost.map(one -> one.failedFences().size()).orElse(0),
        Optional.of(true).filter(_ -> unknown));
  }

  /** The fence of a lost node that no device has confirmed. */
  private static FenceRecord unconfirmed(LedgerEntry.NodeLost lost) {
    Optional<NodeLoss.FailedFence> last = lost.failedFences().reversed().stream().findFirst();
    return new FenceRecord(
        lost.node(),
        lost.incarnation(),
        fenceBegan(lost).orElseThrow(),
        Optional.empty(),
        last.isPresent() ? Outcome.FAILED : Outcome.UNDER_WAY,
        last.map(NodeLoss.FailedFence::device).orElse(""),
        LedgerEntry.CLUSTER,
        lost.how(),
        last.map(NodeLoss.FailedFence::cause).orElse(""),
        lost.failedFences().size(),
        Optional.empty());
  }

  private boolean isWaitedFor(LedgerEntry.NodeLost lost) {
    NodeFact node = record.node(lost.node());
    return node.standing() == Standing.LOST && node.incarnation().equals(lost.incarnation());
  }

  /** Whether the fence is no longer in progress. */
  private boolean isOver(FenceFact fence) {
    NodeFact node = record.node(fence.node());
    return node.incarnation().newerThan(fence.incarnation())
        || (node.standing() == Standing.LEFT
            && node.keeps().isEmpty()
            && !view.isToBeFenced(fence.node()))
        || FenceView.isCanceled(view, fence.node());
  }

  private static Optional<Instant> fenceBegan(LedgerEntry.NodeLost lost) {
    return lost.loss().flatMap(NodeLoss::fenceBegan);
  }
}
