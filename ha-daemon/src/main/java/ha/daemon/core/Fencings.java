package ha.daemon.core;

import ha.daemon.api.PeerFencing;
import ha.daemon.controller.ControllerEvent;
import ha.daemon.controller.ControllerEvent.FenceProgress;
import ha.daemon.controller.ControllerEvent.FenceProgress.OnEnded;
import ha.daemon.controller.CoreEffect;
import ha.daemon.controller.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Fencings under way, told apart by their requests: those of the agreement, which one of two nodes
 * needs to go on alone, have numbers below zero; those of the leader's controller have others. Each
 * is known until its end was told, whoever still wants it: a device may have its order.
 */
final class Fencings {
  private final TreeMap<Long, Fenced> open = new TreeMap<>();
  private SortedSet<NodeName> told = new TreeSet<>();
  private long requests;

  /**
   * One request.
   *
   * @param off read off, and not told to come on again yet
   * @param wanted whether the agreement waits for what comes of it
   * @param restores only switches on, for a daemon that may have no record to say that it failed
   */
  private record Fenced(
      NodeName node, Incarnation incarnation, boolean off, boolean wanted, boolean restores) {
    Fenced isOff() {
      return new Fenced(node, incarnation, true, wanted, restores);
    }

    Fenced unwanted() {
      return new Fenced(node, incarnation, off, false, restores);
    }
  }

  static boolean isOfLeader(long request) {
    return request >= 0;
  }

  /**
   * Whether this daemon still has to switch a node on again. Nobody else would: by the record the
   * node is off, so it is not fenced once more.
   */
  boolean owesPower() {
    return open.values().stream().anyMatch(Fenced::off);
  }

  /** The nodes that may be switched off at any moment, if they are others than when last asked. */
  Optional<AgreementEvent> changed() {
    TreeSet<NodeName> nodes = new TreeSet<>();
    for (Fenced fenced : open.values()) {
      if (!fenced.off()) {
        nodes.add(fenced.node());
      }
    }
    if (nodes.equals(told)) {
      return Optional.empty();
    }
    told = nodes;
    return Optional.of(new AgreementEvent.FencesUnderWay(nodes));
  }

  /** A node is back: nobody need fence it. */
  void cancel(AgreementEffect.CancelFence e, List<CoreEffect> out) {
    open.forEach((request, fenced) -> {
      if (fenced.node().equals(e.node()) && !fenced.off()) {
        out.add(new CoreEffect.CancelFence(request, e.back(), e.reason()));
      }
    });
  }

  // ---- the agreement's -----------------------------------------------------------------------

  /** Fences, or answers why the definitions or an order forbid it. */
  Optional<AgreementEvent> begin(
      AgreementEffect.FencePeer e, PeerFencing rules, List<CoreEffect> out) {
    Optional<String> refusal = rules.refusal();
    if (refusal.isPresent()) {
      return Optional.of(
          new AgreementEvent.FenceFailed(e.node(), e.incarnation(), "", refusal.get()));
    }
    open.replaceAll((request, old) -> {
      boolean same = !isOfLeader(request) && old.wanted() && old.node().equals(e.node());
      if (same) {
        out.add(new CoreEffect.CancelFence(request, e.incarnation(), "asked anew"));
      }
      return same ? old.unwanted() : old;
    });
    long request = - ++requests;
    open.put(request, new Fenced(e.node(), e.incarnation(), false, true, false));
    out.add(
        new CoreEffect.Fence(
            request, e.node(), e.incarnation(), rules.mode(), e.delay(), e.turns(), e.reason()));
    return Optional.empty();
  }

  /** Switches on whom a former life of this daemon may have left off. */
  Optional<AgreementEvent> restore(
      AgreementEffect.RestorePeer e, PeerFencing rules, List<CoreEffect> out) {
    boolean later = rules.refusal().isPresent();
    if (later || rules.mode() == FenceMode.OFF) {
      return Optional.of(new AgreementEvent.PowerRestored(e.node(), later));
    }
    long request = - ++requests;
    open.put(request, new Fenced(e.node(), e.incarnation(), true, true, true));
    out.add(
        CoreEffect.Fence.now(
            request,
            e.node(),
            e.incarnation(),
            FenceMode.ON,
            "this node may have switched it off before it ended itself"));
    return Optional.empty();
  }

  void breakOff(AgreementEffect.BreakOffFence e, List<CoreEffect> out) {
    open.replaceAll((request, under) -> {
      boolean same = !isOfLeader(request) && under.wanted() && under.node().equals(e.node());
      if (same) {
        out.add(new CoreEffect.BreakOffFence(request, e.reason()));
      }
      return same ? under.unwanted() : under;
    });
  }

  /** News of any request; what the agreement is to hear of it, if it is one of its own. */
  Optional<AgreementEvent> progressed(CoreEvent.FenceProgressed e, List<CoreEffect> out) {
    boolean isOff = e.progress() instanceof FenceProgress.OffConfirmed;
    Fenced fenced =
        isOff
            ? open.computeIfPresent(e.request(), (request, known) -> known.isOff())
            : open.remove(e.request());
    if (fenced != null && isOfLeader(e.request())) {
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
      case FenceProgress.OffConfirmed off ->
          Optional.of(
              new AgreementEvent.FenceConfirmed(
                  fenced.node(), off.life(), off.device(), "cluster", off.how()));
      case FenceProgress.Failed failed ->
          Optional.of(
              new AgreementEvent.FenceFailed(
                  fenced.node(), fenced.incarnation(), failed.device(), failed.cause()));
      case FenceProgress.Withdrawn withdrawn ->
          Optional.of(
              new AgreementEvent.FenceFailed(
                  fenced.node(), fenced.incarnation(), "", withdrawn.why()));
      case OnEnded on -> {
        out.add(new CoreEffect.Say(on.sentence(fenced.node())));
        boolean later = isOpen(fenced.node()) || (fenced.restores() && !on.on());
        yield Optional.of(new AgreementEvent.PowerRestored(fenced.node(), later));
      }
    };
  }

  /** Whether another fencing of the node may switch it off still. */
  private boolean isOpen(NodeName node) {
    return open.values().stream().anyMatch(fenced -> fenced.node().equals(node));
  }

  /** What the record is to say of the end of one of the agreement's fencings. */
  Optional<ControllerEvent> powerEnded(CoreEvent.FenceProgressed e) {
    Fenced fenced = open.get(e.request());
    return fenced != null && !isOfLeader(e.request()) && e.progress() instanceof OnEnded on
        ? Optional.of(new ControllerEvent.PowerEnded(fenced.node(), on.staysOff()))
        : Optional.empty();
  }

  // ---- the leader's --------------------------------------------------------------------------

  void begin(CoreEffect.Fence e, List<CoreEffect> out) {
    boolean on = e.mode() == FenceMode.ON;
    open.put(e.request(), new Fenced(e.node(), e.incarnation(), on, false, false));
    out.add(e);
  }

  /** Whether a node that is to be switched on is so already, for whomever. */
  Optional<String> isFulfilling(CoreEffect.Fence e) {
    return e.mode() == FenceMode.ON
            && open.values().stream().anyMatch(f -> f.off() && f.node().equals(e.node()))
        ? Optional.of(e.node() + " is being switched on already")
        : Optional.empty();
  }

  void breakOff(CoreEffect.BreakOffFence e, List<CoreEffect> out) {
    if (open.containsKey(e.request())) {
      out.add(e);
    }
  }

  /** A leadership that has ended fences nobody; the next one decides that for itself. */
  void callOff(List<CoreEffect> out) {
    open.forEach((request, fenced) -> {
      if (isOfLeader(request) && !fenced.off()) {
        out.add(new CoreEffect.CancelFence(request, fenced.incarnation(), "the term has ended"));
      }
    });
  }
}
