package ha.core.controller.leader;

import ha.api.ProgressPage.Kind;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.Step;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.Now;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.OptionNames;
import ha.model.event.NodeEvents;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OwedPower;
import ha.model.ledger.StaysOff;
import ha.model.message.Described;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leader's fence operations, at most one per node. Each is retried with backoff until the node
 * is off or the term ends. An unfinished fence never counts as a confirmation.
 *
 * <pre>
 * from     to       when
 * (none)   running  the plan fences this incarnation, or the node must be powered on again
 * running  off      the node is confirmed off; the device may still power it on again
 * running  waiting  the attempt failed, or was canceled before any power command
 * waiting  running  after 2 s, doubling up to 1 min; after 1 s if it was canceled
 * waiting  (none)   the plan no longer needs it; a member's running fence is also canceled
 * running, waiting
 *          (none)   an administrator confirms that the node is off
 * any      (none)   the power-on has ended
 * </pre>
 */
public final class LeaderFences {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(60);

  private final TreeMap<NodeName, Fencing> open = new TreeMap<>();

  /** The incarnations confirmed off in this term. */
  private final TreeMap<NodeName, Incarnation> off = new TreeMap<>();

  /** Nodes whose power-on has ended, although that may not be committed yet. */
  private final Set<NodeName> restored = new TreeSet<>();

  private final PendingEntries entries;
  private long lastRequest;

  LeaderFences(Term term, PendingEntries entries) {
    this.lastRequest = term.number() << 20;
    this.entries = entries;
  }

  private static final class Fencing {
    private final NodeName node;
    private final Incarnation incarnation;
    private final FenceMode mode;
    private final String reason;
    private long request;
    private int attempts;
    private boolean running;
    private boolean confirmed;
    private boolean wanted = true;
    private MonoTime next = new MonoTime(0);

    private Fencing(NodeName node, Incarnation incarnation, FenceMode mode, String reason) {
      this.node = node;
      this.incarnation = incarnation;
      this.mode = mode;
      this.reason = reason;
    }
  }

  /** Whether this incarnation is confirmed off, although that may not be committed yet. */
  boolean isOff(NodeName node, Incarnation incarnation) {
    return incarnation.equals(off.get(node));
  }

  /** Starts fencing this incarnation. Returns false if that is already in progress. */
  boolean start(NodeName node, Incarnation incarnation, FenceMode mode, String reason, Step step) {
    Fencing present = open.get(node);
    if (present != null && present.incarnation.equals(incarnation) && !present.confirmed) {
      present.wanted = true;
      return false;
    }
    Fencing fencing = new Fencing(node, incarnation, mode, reason);
    open.put(node, fencing);
    attempt(fencing, step);
    return true;
  }

  /**
   * Powers on fenced nodes that were left off, for example because the fencing node crashed. Skips
   * nodes that an administrator may be working on, and nodes with a fence in progress.
   */
  void restorePower(ControllerView view, Set<NodeName> members, Step step) {
    ClusterRecord record = view.record();
    if (!entries.isEmpty()) {
      return;
    }
    for (NodeName node : record.attributes().keySet()) {
      boolean owed =
          OwedPower.isOwed(record, node) && !members.contains(node) && !restored.contains(node);
      if (owed
          && !open.containsKey(node)
          && !StaysOff.byAdministrator(record, node)
          && !isHandsOff("maintenance", view, step.now())
          && !isHandsOff(OperatorOverride.NodeMaintenance.key(node), view, step.now())) {
        Incarnation incarnation = record.node(node).incarnation();
        start(node, incarnation, FenceMode.ON, "it was not powered on after it was fenced", step);
      }
    }
  }

  private static boolean isHandsOff(String order, ControllerView view, Now now) {
    return view.record()
            .override(order)
            .filter(o -> o.override().isActiveAt(now.wall()))
            .isPresent()
        || view.definitions()
            .clusterOption(OptionNames.Cluster.MAINTENANCE)
            .equals(Optional.of("true"));
  }

  /** Aborts the fence after an administrator has confirmed that the node is off. */
  public void confirmedByAdmin(LedgerEntry.FenceConfirmed word, Step step) {
    NodeName node = word.node();
    Fencing fencing = open.get(node);
    if (fencing == null || fencing.confirmed || fencing.incarnation.newerThan(word.incarnation())) {
      return;
    }
    open.remove(node);
    if (fencing.running) {
      Described aborted = new NodeEvents.FenceAborted(node, word.author());
      step.add(new CoreEffect.AbortFence(fencing.request, aborted.text()));
      step.log(aborted.text());
      entries.append(
          LedgerEntry.Noted.of(step.wall(), aborted, Optional.empty(), Optional.of(node)), step);
    }
  }

  /**
   * Drops the fences that the plan no longer has, for example after a cleanup. A lost node's
   * attempt runs to its end, but a member is not powered off without a reason (safety rule S8).
   */
  void dropOthers(Set<NodeName> wanted, Set<NodeName> members, Step step) {
    open.values().removeIf(f -> !f.running && !f.confirmed && !wanted.contains(f.node));
    for (Fencing fencing : open.values()) {
      NodeName node = fencing.node;
      if (fencing.wanted
          && hasPendingPowerOff(node)
          && members.contains(node)
          && !wanted.contains(node)) {
        fencing.wanted = false;
        step.add(
            new CoreEffect.CancelFence(
                fencing.request, Incarnation.UNKNOWN, node + " no longer needs to be fenced"));
      }
    }
  }

  /** Whether a power-off for one of these nodes is pending. */
  boolean hasPendingPowerOff(Set<NodeName> nodes) {
    for (NodeName node : open.keySet()) {
      if (nodes.contains(node) && hasPendingPowerOff(node)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a power-off for this node is pending. */
  boolean hasPendingPowerOff(NodeName node) {
    Fencing fencing = open.get(node);
    return fencing != null && fencing.running && !fencing.confirmed && fencing.mode != FenceMode.ON;
  }

  /** Whether no power-off or power-on is running. */
  boolean isIdle() {
    return open.values().stream().noneMatch(f -> f.running);
  }

  /** Handles the progress of a request. Ignores requests that are no longer open. */
  public void progressed(long request, FenceProgress progress, Step step) {
    boolean isOff = progress instanceof FenceProgress.OffConfirmed;
    open.values().stream()
        .filter(f -> f.request == request && !(isOff && f.confirmed))
        .findFirst()
        .ifPresent(fencing -> progressed(fencing, progress, step));
  }

  private void progressed(Fencing fencing, FenceProgress progress, Step step) {
    NodeName node = fencing.node;
    switch (progress) {
      case FenceProgress.OffConfirmed e -> {
        fencing.confirmed = true;
        off.put(node, fencing.incarnation);
        restored.remove(node);
        reportProgress(node, Kind.DONE, "confirmed off by " + e.device(), step);
        entries.append(confirmation(fencing, e, step.wall()), step);
      }
      case FenceProgress.Failed e -> {
        fencing.running = false;
        fencing.next = step.mono().plus(pause(fencing.attempts));
        reportProgress(node, Kind.FAILED, e.cause(), step);
        entries.append(
            new LedgerEntry.FenceFailed(
                step.wall(), node, fencing.incarnation, e.device(), e.cause()),
            step);
        step.log("fencing " + node + " failed: " + e.cause());
      }
      case FenceProgress.Withdrawn e -> {
        fencing.running = false;
        fencing.attempts = 0;
        fencing.next = step.mono().plus(FIRST_PAUSE);
        reportProgress(node, Kind.NOTE, "canceled: " + e.why(), step);
        step.log(e.why());
      }
      case FenceProgress.OnEnded e -> {
        open.remove(node);
        reportProgress(node, Kind.NOTE, e.on() ? "powered on again" : e.detail(), step);
        step.log(e.sentence(node));
        powerEnded(node, e.staysOff(), step);
      }
    }
    if (!fencing.wanted && !fencing.running) {
      open.remove(node);
    }
  }

  /** Reports progress to waiting clients. */
  private static void reportProgress(NodeName node, Kind kind, String detail, Step step) {
    step.progress(kind, Optional.empty(), Optional.of(node), "fence " + node, detail);
  }

  /** The entries that record the node as off and, for a reboot, its pending power-on. */
  private static List<LedgerEntry> confirmation(
      Fencing fencing, FenceProgress.OffConfirmed off, Instant at) {
    LedgerEntry confirmed =
        new LedgerEntry.FenceConfirmed(
            at,
            fencing.node,
            fencing.incarnation,
            off.device(),
            "cluster",
            off.how(),
            off.poweredOff());
    return off.returns()
        ? List.of(confirmed, OwedPower.begins(at, fencing.node))
        : List.of(confirmed);
  }

  /** Records the result of a power-on. Recovery does not wait for this entry. */
  public void powerEnded(NodeName node, Optional<String> staysOff, Step step) {
    restored.add(node);
    // The result may be from an earlier term, while this leader waits to retry its own power-on.
    open.values().removeIf(f -> f.node.equals(node) && f.mode == FenceMode.ON && !f.running);
    entries.note(List.of(OwedPower.ended(step.wall(), node, staysOff)), step);
  }

  private static Duration pause(int attempts) {
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(attempts, 7));
    return Durations.min(pause, MAX_PAUSE);
  }

  void tick(Step step) {
    if (!step.mayAct()) {
      return;
    }
    for (Fencing fencing : new ArrayList<>(open.values())) {
      if (!fencing.running && !fencing.confirmed && !step.mono().before(fencing.next)) {
        attempt(fencing, step);
      }
    }
  }

  private void attempt(Fencing fencing, Step step) {
    fencing.request = ++lastRequest;
    fencing.attempts++;
    fencing.running = true;
    step.add(
        CoreEffect.Fence.now(
            fencing.request, fencing.node, fencing.incarnation, fencing.mode, fencing.reason));
    step.log(
        (fencing.mode == FenceMode.ON ? "powering on " : "fencing ")
            + fencing.node
            + " (attempt "
            + fencing.attempts
            + "): "
            + fencing.reason
            + (step.mayAct() ? "" : " (the lease is about to expire)"));
  }
}
