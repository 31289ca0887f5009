package ha.core;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.Replica;
import ha.api.StatusProblem;
import ha.api.TakeoverStatus;
import ha.core.api.replica.PeerFencing;
import ha.core.api.view.QuorumProblems;
import ha.core.api.view.QuorumProblems.FencingNotPossible;
import ha.core.api.view.TakeoverProblems;
import ha.core.api.view.TakeoverProblems.ContinuingAlone;
import ha.core.api.view.TakeoverProblems.TakeoverExpired;
import ha.core.controller.Controller;
import ha.membership.agreement.TakeoverView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.plan.Problem.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds the state of the takeover window and of the suspended writes to the quorum status. */
record TakeoverText(NodeName self, Controller controller, Instant wall) {

  QuorumStatus addTo(QuorumStatus quorum, Optional<TakeoverView> view) {
    if (quorum.waiting().isEmpty()) {
      return quorum;
    }
    Waiting former = quorum.waiting().get();
    Optional<TakeoverStatus> status = view.map(this::status);
    Waiting waiting =
        former
            .problem()
            .flatMap(p ->
                unmonitoredFreeze(p, status)
                    .or(() ->
                        status
                            .filter(s -> former.nodes().contains(s.peer()))
                            .map(s ->
                                problem(p, s).withTimes(Optional.of(former.since()), s.resumes()))))
            .map(p ->
                new Waiting(
                    former.nodes(), former.since(), p.text(), Optional.of(p), former.lostPeer()))
            .orElse(former);
    return new QuorumStatus(
        false,
        quorum.votes(),
        quorum.needed(),
        quorum.total(),
        waiting.text(),
        Optional.of(waiting),
        status,
        quorum.tieBreakerSuspended());
  }

  /** In maintenance mode, no monitor reports that DRBD waits for the fence. */
  private Optional<StatusProblem> unmonitoredFreeze(
      StatusProblem general, Optional<TakeoverStatus> status) {
    if (!general.is(FencingNotPossible.class)
        || !new PeerFencing(controller.definitions(), controller.record(), wall).isInMaintenance()
        || status.filter(s -> !s.alone().isEmpty() || s.expired()).isPresent()) {
      return Optional.empty();
    }
    var reported = Map.of(self, controller.attributes());
    List<ResourceId> volumes =
        controller.activeResources().stream()
            .map(instance -> new ResourceId(instance.base()))
            .filter(id -> Replica.of(reported, id, self).filter(Replica::isPrimary).isPresent())
            .toList();
    return volumes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            general.withNext(
                "if the replication is interrupted too, DRBD suspends the writes to %s until that node rejoins or is confirmed off"
                    .formatted(Phrases.list(volumes))));
  }

  /**
   * Lists a volume as running alone only while the local replica is current. The takeover record is
   * not enough, because it remains after a reboot or a disk failure.
   */
  private TakeoverStatus status(TakeoverView view) {
    var reported = Map.of(self, controller.attributes());
    List<ResourceId> alone =
        view.alone().stream()
            .filter(volume ->
                Replica.of(reported, volume, self)
                    .filter(own ->
                        own.isPrimary()
                            ? own.isUpToDate()
                            : view.sinceBoot()
                                && (own.isUpToDate() || own.disk().equals("Consistent")))
                    .isPresent())
            .toList();
    return new TakeoverStatus(
        view.peer(), view.peerVolumes(), view.expires(), view.expired(), view.resumes(), alone);
  }

  private static StatusProblem problem(StatusProblem general, TakeoverStatus status) {
    NodeName peer = status.peer();
    StatusProblem problem =
        status
            .possibleLoss()
            .map(loss -> StatusProblem.of(Severity.ERROR, peer, new TakeoverExpired(peer, loss)))
            .map(expired ->
                expired.withFixes(
                    TakeoverProblems.afterExpiry(peer, QuorumProblems.forceQuorum(peer))))
            .orElse(general);
    if (!status.alone().isEmpty()) {
      var kind = new ContinuingAlone(peer, status.alone(), problem.text());
      return StatusProblem.of(Severity.ERROR, peer, kind).withFixes(problem.fixes());
    }
    return status.resumes().isEmpty()
        ? problem
        : problem.withNext(
            "this node resumes its writes when %s is confirmed off, or after the takeover window"
                .formatted(peer));
  }
}
