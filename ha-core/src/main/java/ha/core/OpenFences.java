package ha.core;

import ha.core.api.replica.PeerFencing;
import ha.core.call.CallResult;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.ControllerEvent.FenceProgress.OnEnded;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.identity.RequestedFenceTest;
import ha.core.identity.WatchdogEvidence;
import ha.fencing.device.Target;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementView;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.NodeFact;
import ha.model.ledger.StaysOff;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Tracks open fence requests. Negative numbers belong to the agreement, which fences the peer in a
 * two-node cluster. The others belong to the leader's controller. A request is tracked until it
 * ends, even if it is no longer needed, because a device may have received the command.
 */
final class OpenFences {
  private final BooleanSupplier selfFencing;
  private final TreeMap<Long, OpenFence> open = new TreeMap<>();
  private SortedSet<NodeName> told = new TreeSet<>();
  private final Set<Long> keptOff = new HashSet<>();

  /** A canceled fence powers its node on again if the power-off was already sent. */
  private final Set<Long> canceled = new HashSet<>();

  /** An administrator's requests without a leader, which the agreement does not cancel. */
  private final Set<Long> manual = new HashSet<>();

  private Optional<MonoTime> mayGoOffUntil = Optional.empty();
  private boolean excluded;
  private boolean poweringOff;
  private long requests;

  OpenFences(BooleanSupplier selfFencing) {
    this.selfFencing = selfFencing;
  }

  /**
   * One request.
   *
   * @param off confirmed off, or to be powered on only
   * @param wanted whether the agreement waits for the result
   */
  private record OpenFence(
      NodeName node, Incarnation incarnation, FenceMode mode, boolean off, boolean wanted) {
    OpenFence isOff() {
      return new OpenFence(node, incarnation, mode, true, wanted);
    }

    OpenFence unwanted() {
      return new OpenFence(node, incarnation, mode, off, false);
    }

    boolean isOnOnly() {
      return mode == FenceMode.ON;
    }
  }

  static boolean isOfLeader(long request) {
    return request >= 0;
  }

  /**
   * Whether this daemon may still have to power a node on again. Nobody else would: the node is
   * recorded as off, or it has rejoined while the leader's power-off was still pending.
   */
  boolean hasPendingPowerOn() {
    return !open.tailMap(0L).isEmpty() || open.values().stream().anyMatch(OpenFence::off);
  }

  /** The nodes that this daemon has powered off and is about to power on again. */
  Set<NodeName> poweringOn() {
    Set<NodeName> nodes = new TreeSet<>();
    open.forEach((request, fenced) -> {
      if (fenced.off() && fenced.mode() != FenceMode.OFF && !keptOff.contains(request)) {
        nodes.add(fenced.node());
      }
    });
    return nodes;
  }

  /** Returns an event if the set of nodes that may lose power has changed since the last call. */
  Optional<AgreementEvent> changed() {
    TreeSet<NodeName> nodes = new TreeSet<>();
    for (OpenFence fenced : open.values()) {
      // Also after it reads off: a power-off may still be pending then.
      if (!fenced.isOnOnly()) {
        nodes.add(fenced.node());
      }
    }
    if (nodes.equals(told)) {
      return Optional.empty();
    }
    told = nodes;
    return Optional.of(new AgreementEvent.FencesInProgress(nodes));
  }

  /** A node is back, so its fence is cancelled. */
  void cancel(AgreementEffect.CancelFence e, ClusterRecord record, List<CoreEffect> out) {
    // A node that is reported as back is powered on again if the power-off was already sent.
    Incarnation back = StaysOff.byAdministrator(record, e.node()) ? Incarnation.UNKNOWN : e.back();
    open.forEach((request, fenced) -> {
      if (fenced.node().equals(e.node()) && !fenced.off() && !manual.contains(request)) {
        canceled.add(request);
        out.add(new CoreEffect.CancelFence(request, back, e.reason()));
      }
    });
  }

  /** Stops the power-on of nodes that an administrator has meanwhile declared off. */
  void keepOff(ClusterRecord record, UnrecordedConfirmations unrecorded, List<CoreEffect> out) {
    open.forEach((request, fenced) -> {
      boolean returns =
          (fenced.off() || canceled.contains(request)) && fenced.mode() != FenceMode.OFF;
      if (returns
          && (unrecorded.contains(fenced.node()) || StaysOff.byAdministrator(record, fenced.node()))
          && keptOff.add(request)) {
        out.add(
            new CoreEffect.AbortFence(
                request, "an administrator requested that the node stay powered off"));
      }
    });
  }

  /** A node that is fenced while the whole cluster powers off must not boot on battery. */
  void shuttingDown(CoreEffect.ShuttingDown e, List<CoreEffect> out) {
    poweringOff = e.powerOff();
    out.add(e);
  }

  /** Starts a fence. A node that has reached the limit of repeated fences stays off. */
  private void start(CoreEffect.Fence e, PeerFencing rules, List<CoreEffect> out) {
    FenceMode mode = poweringOff && e.mode() == FenceMode.REBOOT ? FenceMode.OFF : e.mode();
    if (mode == FenceMode.REBOOT && StaysOff.byLimit(rules.record(), e.node(), rules.at())) {
      mode = FenceMode.OFF;
      out.add(
          new CoreEffect.Log(
              "%s will stay off: it is fenced for the %dth time within an hour; fix the cause, then power it on"
                  .formatted(e.node(), StaysOff.MAX_POWER_OFFS)));
    }
    boolean wanted = !isOfLeader(e.request());
    open.put(
        e.request(), new OpenFence(e.node(), e.incarnation(), mode, mode == FenceMode.ON, wanted));
    var fence =
        new CoreEffect.Fence(
                e.request(), e.node(), e.incarnation(), mode, e.delay(), e.turns(), e.reason())
            .without(
                rules
                    .definitions()
                    .flatMap(
                        d -> RequestedFenceTest.of(rules.record(), d, e.node(), e.incarnation()))
                    .map(RequestedFenceTest::skippedLevels)
                    .orElse(List.of()));
    boolean resets =
        e.selfFencing()
            && selfFencing.getAsBoolean()
            && !hasStoppedWatchdog(e, rules.record())
            && new WatchdogEvidence(rules.record(), e.node()).objection().isEmpty();
    out.add(resets ? fence : fence.withoutSelfFencing());
  }

  /**
   * A daemon that leaves its resources running stops its watchdog, even if it cannot remove its
   * entry from the fence disk.
   */
  private static boolean hasStoppedWatchdog(CoreEffect.Fence fence, ClusterRecord record) {
    NodeFact target = record.node(fence.node());
    return !target.keeps().isEmpty() && !fence.incarnation().newerThan(target.incarnation());
  }

  // ---- the agreement's -----------------------------------------------------------------------

  /**
   * Starts fencing the peer, or returns a failure if the configuration or an override forbids it.
   */
  Optional<AgreementEvent> begin(
      AgreementEffect.FencePeer e, PeerFencing rules, List<CoreEffect> out) {
    Optional<String> refusal = rules.refusal();
    if (refusal.isPresent()) {
      return Optional.of(
          new AgreementEvent.FenceFailed(e.node(), e.incarnation(), "", refusal.get()));
    }
    open.replaceAll((request, old) -> {
      boolean same =
          !isOfLeader(request)
              && !manual.contains(request)
              && old.wanted()
              && old.node().equals(e.node());
      if (same) {
        out.add(
            new CoreEffect.CancelFence(request, Incarnation.UNKNOWN, "replaced by a new attempt"));
      }
      return same ? old.unwanted() : old;
    });
    FenceMode mode = rules.staysOff(e.node()) ? FenceMode.OFF : FenceMode.REBOOT;
    start(
        new CoreEffect.Fence(
            - ++requests, e.node(), e.incarnation(), mode, e.delay(), e.turns(), e.reason()),
        rules,
        out);
    return Optional.empty();
  }

  /** Starts an administrator's fence without waiting for a turn, and returns its number. */
  long begin(CallResult.NeedsFence e, AgreementView view, PeerFencing rules, List<CoreEffect> out) {
    Incarnation incarnation = QuorumText.latestIncarnation(e.node(), view, rules.record());
    FenceMode mode = rules.staysOff(e.node()) ? FenceMode.OFF : e.mode();
    start(
        CoreEffect.Fence.now(- ++requests, e.node(), incarnation, mode, e.reason())
            .withoutSelfFencing(),
        rules,
        out);
    manual.add(-requests);
    return -requests;
  }

  /** Powers on a peer that an earlier incarnation of this daemon may have left off. */
  Optional<AgreementEvent> restore(
      AgreementEffect.RestorePeer e, PeerFencing rules, List<CoreEffect> out) {
    boolean later = rules.unlessEnded(e.pending()).refusal().isPresent();
    if (later || rules.withPending(e.pending()).staysOff(e.node())) {
      return Optional.of(new AgreementEvent.PowerRestored(e.node(), later));
    }
    String reason = "an earlier fence of the target node ended without powering it on";
    start(
        CoreEffect.Fence.now(- ++requests, e.node(), e.incarnation(), FenceMode.ON, reason),
        rules,
        out);
    return Optional.empty();
  }

  void abort(AgreementEffect.AbortFence e, List<CoreEffect> out) {
    open.replaceAll((request, under) -> {
      boolean same = !isOfLeader(request) && under.wanted() && under.node().equals(e.node());
      if (same) {
        out.add(new CoreEffect.AbortFence(request, e.reason()));
      }
      return same ? under.unwanted() : under;
    });
  }

  /** Handles the progress of any request, and returns the event for the agreement, if any. */
  Optional<AgreementEvent> progressed(CoreEvent.FenceProgressed e, List<CoreEffect> out) {
    boolean isOff = e.progress() instanceof FenceProgress.OffConfirmed;
    OpenFence fenced =
        isOff
            ? open.computeIfPresent(e.request(), (request, known) -> known.isOff())
            : open.remove(e.request());
    keptOff.retainAll(open.keySet());
    canceled.retainAll(open.keySet());
    manual.retainAll(open.keySet());
    if (fenced != null && isOfLeader(e.request())) {
      if (e.progress() instanceof FenceProgress.OffConfirmed off) {
        // Otherwise the survivor of two nodes would fence its peer a second time.
        return Optional.of(confirmation(fenced, off));
      }
      boolean settled =
          e.progress() instanceof OnEnded || e.progress() instanceof FenceProgress.Withdrawn;
      return settled
          ? Optional.of(new AgreementEvent.PowerRestored(fenced.node(), isOpen(fenced.node())))
          : Optional.empty();
    }
    if (fenced == null || !fenced.wanted()) {
      return Optional.empty();
    }
    return switch (e.progress()) {
      case FenceProgress.OffConfirmed off -> Optional.of(confirmation(fenced, off));
      case FenceProgress.Failed failed ->
          Optional.of(
              new AgreementEvent.FenceFailed(
                  fenced.node(), fenced.incarnation(), failed.device(), failed.cause()));
      case FenceProgress.Withdrawn withdrawn ->
          Optional.of(
              new AgreementEvent.FenceFailed(
                  fenced.node(), fenced.incarnation(), "", withdrawn.why()));
      case OnEnded on -> {
        out.add(new CoreEffect.Log(on.sentence(fenced.node())));
        boolean later = isOpen(fenced.node()) || (fenced.isOnOnly() && !on.on());
        yield Optional.of(new AgreementEvent.PowerRestored(fenced.node(), later));
      }
    };
  }

  private static AgreementEvent confirmation(OpenFence fenced, FenceProgress.OffConfirmed off) {
    return new AgreementEvent.FenceConfirmed(
        fenced.node(), off.life(), off.device(), "cluster", off.how());
  }

  /** Whether another open request may still power the node off. */
  private boolean isOpen(NodeName node) {
    return open.values().stream().anyMatch(fenced -> fenced.node().equals(node));
  }

  /** The event that records the power-on result of one of the agreement's requests. */
  Optional<ControllerEvent> powerEnded(CoreEvent.FenceProgressed e) {
    OpenFence fenced = open.get(e.request());
    return fenced != null && !isOfLeader(e.request()) && e.progress() instanceof OnEnded on
        ? Optional.of(new ControllerEvent.PowerEnded(fenced.node(), on.staysOff()))
        : Optional.empty();
  }

  // ---- the leader's --------------------------------------------------------------------------

  /**
   * The cluster had excluded this node, so an earlier leader may have sent a power-off for it. If
   * this node fenced that leader before it takes effect, both would go off.
   */
  void wasExcluded() {
    excluded = true;
  }

  /** The earlier leader can have sent that power-off until this node's next term began. */
  void termBegan(MonoTime now) {
    if (excluded) {
      excluded = false;
      mayGoOffUntil = Optional.of(now.plus(Turns.LATENESS));
    }
  }

  void begin(CoreEffect.Fence e, PeerFencing rules, MonoTime now, List<CoreEffect> out) {
    Duration delay = mayGoOffUntil.filter(now::before).map(end -> end.since(now)).orElse(e.delay());
    start(
        new CoreEffect.Fence(
            e.request(), e.node(), e.incarnation(), e.mode(), delay, e.turns(), e.reason()),
        rules,
        out);
  }

  /** The node of a request that has not ended. */
  Optional<Target> target(long request) {
    return Optional.ofNullable(open.get(request)).map(f -> new Target(f.node(), f.incarnation()));
  }

  /** The nodes that the leader is trying to power off. */
  Set<NodeName> targetsOfLeader() {
    Set<NodeName> nodes = new TreeSet<>();
    for (OpenFence fenced : open.tailMap(0L).values()) {
      if (!fenced.off()) {
        nodes.add(fenced.node());
      }
    }
    return nodes;
  }

  /** Returns a reason if this is a power-on that another request is already performing. */
  Optional<String> isFulfilling(CoreEffect.Fence e) {
    return e.mode() == FenceMode.ON
            && open.values().stream().anyMatch(f -> f.off() && f.node().equals(e.node()))
        ? Optional.of(e.node() + " is already being powered on")
        : Optional.empty();
  }

  void abort(CoreEffect.AbortFence e, List<CoreEffect> out) {
    if (open.containsKey(e.request())) {
      out.add(e);
    }
  }

  /** Cancels the leader's fences when its term ends. The next leader makes its own decision. */
  void cancelLeaderFences(List<CoreEffect> out) {
    open.forEach((request, fenced) -> {
      if (isOfLeader(request) && !fenced.off()) {
        out.add(
            new CoreEffect.CancelFence(request, Incarnation.UNKNOWN, "the leader term has ended"));
      }
    });
  }
}
