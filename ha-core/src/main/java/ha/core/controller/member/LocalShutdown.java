package ha.core.controller.member;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.Step;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.NodeActivity;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.OperatorOverride.ClusterShutdown;
import ha.model.ledger.ShutdownRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * This node's part of a cluster shutdown. Once started, it needs no leader and cannot be canceled.
 * A further request can shorten the deadline or add the power-off.
 */
public final class LocalShutdown {
  /** Enough for an election or a clean departure among healthy nodes. */
  private static final Duration AGREEMENT_TIME = Duration.ofSeconds(5);

  private final NodeName self;
  private final LocalNode local;
  private Optional<ShutdownRequest> recorded = Optional.empty();
  private Optional<MonoTime> guestDeadline = Optional.empty();
  private Optional<MonoTime> powerOffAt = Optional.empty();
  private boolean departing;
  private boolean expired;

  public LocalShutdown(NodeName self, LocalNode local) {
    this.self = self;
    this.local = local;
  }

  /** Call this after each change of the cluster state. */
  public void follow(ControllerView view, Step step) {
    Optional<ShutdownRequest> request =
        ClusterShutdown.in(view.record()).map(ClusterShutdown::request);
    // After a boot, the log is replayed with the shutdown of an earlier incarnation.
    if (request.isPresent()
        && !request.equals(recorded)
        && local.isCurrent(view.record().members().get(self))) {
      recorded = request;
      start(request.get(), view, step);
    }
  }

  /** A witness keeps running: it may be at another site, and runs no resources. */
  public void start(ShutdownRequest request, ControllerView view, Step step) {
    if (view.configuration().filter(d -> d.witnesses().contains(self)).isPresent()) {
      return;
    }
    guestDeadline = earlier(guestDeadline, step.mono().plus(request.guestTimeout()));
    if (request.powerOff()) {
      powerOffAt = earlier(powerOffAt, step.mono().plus(request.deadline()));
    }
    step.log(
        "cluster shutdown: stopping all resources within " + Durations.text(request.deadline()));
    step.add(new CoreEffect.ShuttingDown(guestDeadline.orElseThrow(), powerOffAt));
    local.leave(step);
  }

  /**
   * Whether this node must wait for a new leader before it leaves. While their guests may be
   * shutting down, the other nodes need its vote and its replicas. Later, it waits only for a quick
   * election.
   */
  boolean awaitsLeader(MonoTime leaderlessSince, MonoTime now) {
    return recorded.isPresent()
        && (guestDeadline.filter(now::before).isPresent()
            || now.before(leaderlessSince.plus(AGREEMENT_TIME)));
  }

  private static Optional<MonoTime> earlier(Optional<MonoTime> current, MonoTime next) {
    return current.filter(time -> time.before(next)).or(() -> Optional.of(next));
  }

  /** The exit at the deadline is unclean, so no node takes over without fencing (S2). */
  public void tick(ControllerView view, Step step) {
    if (powerOffAt.isEmpty()
        || step.mono().plus(AGREEMENT_TIME).before(powerOffAt.get())
        || expired) {
      return;
    }
    if (step.mono().before(powerOffAt.get())) {
      // A node without resources can still leave cleanly, however late the other nodes are.
      if (!departing && local.activity(view.indexed()) == NodeActivity.NOTHING) {
        departing = true;
        step.add(new ControllerEffect.Leave());
      }
      return;
    }
    expired = true;
    step.log("the deadline of the cluster shutdown has passed");
    if (!local.activeOrExpected().isEmpty()) {
      step.add(new CoreEffect.StopsFailed(local.activeOrExpected()));
    }
    step.add(new CoreEffect.ExitUncleanly());
  }
}
