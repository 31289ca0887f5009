package ha.daemon.controller.leader;

import ha.api.ProgressPage.Kind;
import ha.daemon.controller.event.ControllerEvent.FenceProgress;
import ha.daemon.controller.event.CoreEffect;
import ha.daemon.controller.event.Step;
import ha.daemon.controller.state.ControllerView;
import ha.daemon.controller.state.Now;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.OptionNames;
import ha.model.event.NodeEvents;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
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
 * The leader's fencings: at most one for a node, retried with growing pauses until the node is off
 * or the leadership ends. What did not end is not off.
 *
 * <pre>
 * from       to         when
 * (none)     under way  the plan wants this life of the node fenced, or the node has to be on again
 * under way  off        its power was read as off; the device may still switch it on again
 * under way  pausing    it failed, or was called off before anything was switched
 * pausing    under way  after 2 s, then after twice as long each time, 1 min at most; after 1 s if
 *                       it was called off
 * pausing    (none)     nobody wants it any more; the fence of a member is also cancelled then
 * under way, pausing
 *            (none)     a person says that the node is off
 * any        (none)     switching on has ended
 * </pre>
 */
public final class LeaderFencings {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

  private final TreeMap<NodeName, Fencing> open = new TreeMap<>();

  /** Lives that were read off in this term. */
  private final TreeMap<NodeName, Incarnation> off = new TreeMap<>();

  /** Nodes that are not owed their power any more, though the record may not say so yet. */
  private final Set<NodeName> restored = new TreeSet<>();

  private final PendingEntries entries;
  private long lastRequest;

  LeaderFencings(Term term, PendingEntries entries) {
    this.lastRequest = term.number() << 20;
    this.entries = entries;
  }

  /** One node's fencing. */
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

  /** Whether this leader knows that life to be off, though the record may not say so yet. */
  boolean isOff(NodeName node, Incarnation incarnation) {
    return incarnation.equals(off.get(node));
  }

  /** Begins, or goes on with, fencing of this life of a node; whether it begins. */
  boolean want(NodeName node, Incarnation incarnation, FenceMode mode, String reason, Step step) {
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
   * Has those nodes switched on that whoever fenced them has left off: it may have died in the
   * midst. Not while somebody may have his hands in one, nor while this leader is at it.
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
          && !isHandsOff("maintenance/" + node, view, step.now())) {
        Incarnation life = record.node(node).incarnation();
        want(node, life, FenceMode.ON, "it was not powered on after it was fenced", step);
      }
    }
  }

  private static boolean isHandsOff(String order, ControllerView view, Now now) {
    return view.record().override(order).filter(o -> o.override().isInForce(now.wall())).isPresent()
        || view.definitions()
            .clusterOption(OptionNames.Cluster.MAINTENANCE)
            .equals(Optional.of("true"));
  }

  /** A person's word that a node is off ends what the devices are still trying. */
  public void vouchedOff(LedgerEntry.FenceConfirmed word, Step step) {
    NodeName node = word.node();
    Fencing fencing = open.get(node);
    if (fencing == null || fencing.confirmed || fencing.incarnation.newerThan(word.incarnation())) {
      return;
    }
    open.remove(node);
    if (fencing.running) {
      Described aborted = new NodeEvents.FenceAborted(node, word.author());
      step.add(new CoreEffect.BreakOffFence(fencing.request, aborted.text()));
      step.say(aborted.text());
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
      if (fencing.wanted && mayGoOff(node) && members.contains(node) && !wanted.contains(node)) {
        fencing.wanted = false;
        step.add(
            new CoreEffect.CancelFence(
                fencing.request, Incarnation.UNKNOWN, node + " no longer needs to be fenced"));
      }
    }
  }

  /** Whether a power-off for one of these nodes is pending. */
  boolean mayGoOff(Set<NodeName> nodes) {
    for (NodeName node : open.keySet()) {
      if (nodes.contains(node) && mayGoOff(node)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a power-off for this node is pending. */
  boolean mayGoOff(NodeName node) {
    Fencing fencing = open.get(node);
    return fencing != null && fencing.running && !fencing.confirmed && fencing.mode != FenceMode.ON;
  }

  /** Whether nobody is being switched, off or on again. */
  boolean isIdle() {
    return open.values().stream().noneMatch(f -> f.running);
  }

  /** News of a request; it counts if the fencing is still wanted. */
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
        tell(node, Kind.DONE, "confirmed off by " + e.device(), step);
        entries.append(confirmation(fencing, e, step.wall()), step);
      }
      case FenceProgress.Failed e -> {
        fencing.running = false;
        fencing.next = step.mono().plus(pause(fencing.attempts));
        tell(node, Kind.FAILED, e.cause(), step);
        entries.append(
            new LedgerEntry.FenceFailed(
                step.wall(), node, fencing.incarnation, e.device(), e.cause()),
            step);
        step.say("fencing " + node + " failed: " + e.cause());
      }
      case FenceProgress.Withdrawn e -> {
        fencing.running = false;
        fencing.attempts = 0;
        fencing.next = step.mono().plus(FIRST_PAUSE);
        tell(node, Kind.NOTE, "canceled: " + e.why(), step);
        step.say(e.why());
      }
      case FenceProgress.OnEnded e -> {
        open.remove(node);
        tell(node, Kind.NOTE, e.on() ? "powered on again" : e.detail(), step);
        step.say(e.sentence(node));
        powerEnded(node, e.staysOff(), step);
      }
    }
    if (!fencing.wanted && !fencing.running) {
      open.remove(node);
    }
  }

  /** For people who wait for it. */
  private static void tell(NodeName node, Kind kind, String detail, Step step) {
    step.progress(kind, Optional.empty(), Optional.of(node), "fence " + node, detail);
  }

  /** The entries by which a node is off, and owed its power if it is to come back. */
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

  /** The plan that takes over what the node ran does not wait for this. */
  public void powerEnded(NodeName node, Optional<String> staysOff, Step step) {
    restored.add(node);
    // The fence may be of a former term, and this leader waiting to switch the node on itself.
    open.values().removeIf(f -> f.node.equals(node) && f.mode == FenceMode.ON && !f.running);
    entries.note(List.of(OwedPower.ended(step.wall(), node, staysOff)), step);
  }

  private static Duration pause(int attempts) {
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(attempts, 7));
    return Durations.min(pause, LONGEST_PAUSE);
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
    step.say(
        (fencing.mode == FenceMode.ON ? "powering on " : "fencing ")
            + fencing.node
            + " (attempt "
            + fencing.attempts
            + "): "
            + fencing.reason
            + (step.mayAct() ? "" : " (the lease is about to expire)"));
  }
}
