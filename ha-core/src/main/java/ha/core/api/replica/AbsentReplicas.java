package ha.core.api.replica;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.controller.plan.PausedMonitors;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.NodeFact;
import ha.model.message.Fix;
import ha.model.plan.FencingProblems;
import ha.model.snapshot.Standing;

/**
 * Decides whether a Primary may continue without the replica of a node whose daemon is stopped
 * (safety rule S11), or that is lost and not fenced yet (ADR 16).
 *
 * <p>DRBD refuses to promote a Secondary while it is connected to a Primary. After the connection
 * is lost, a promotion needs the fence-peer handler, and therefore a daemon with quorum. A daemon
 * that returns finds the outdated mark, which is committed before the Primary continues.
 *
 * @param caller the node whose replica has lost its connection
 */
record AbsentReplicas(ApiView view, Definitions definitions, NodeName caller) {
  /** Whether the peer is lost or its daemon is stopped, and its replica cannot accept writes. */
  boolean isSecondary(ResourceId volume, NodeName peer) {
    NodeFact fact = view.record().node(peer);
    return (DaemonAbsence.is(fact) || fact.standing() == Standing.LOST)
        && fact.keepsSecondary(volume)
        && !view.reports().containsKey(peer)
        && isPrimary(volume);
  }

  /** Unless the caller is known to be Primary, an administrator may have swapped the roles. */
  private boolean isPrimary(ResourceId volume) {
    NodeReport report = view.reports().getOrDefault(caller, NodeReport.EMPTY);
    return InstanceStates.of(report, volume.base()) == ResourceStatus.State.PROMOTED
        && !new PausedMonitors(definitions).include(volume, caller, view.record());
  }

  /** Refuses if the peer's replica may be promoted, and maintenance mode prevents a fence. */
  void refuseIfUnknown(ResourceId volume, NodeName peer) throws Refusal {
    NodeFact fact = view.record().node(peer);
    if (DaemonAbsence.is(fact)
        && fact.keeps().contains(volume)
        && view.isHandsOff(peer, definitions)
        && !isSecondary(volume, peer)) {
      throw new Refusal(
          RequestError.FENCE_PEER_REFUSED,
          "the daemon on "
              + peer
              + " is stopped in maintenance mode, and its replica may be promoted",
          Fix.advice("start the daemon on " + peer),
          FencingProblems.confirm(peer).after("if " + peer + " is powered off, run"));
    }
  }
}
