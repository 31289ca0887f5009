package ha.daemon.core;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.Replica;
import ha.api.StatusProblem;
import ha.api.TakeoverStatus;
import ha.daemon.api.view.TakeoverProblems;
import ha.daemon.api.view.TakeoverProblems.ContinuingAlone;
import ha.daemon.api.view.TakeoverProblems.TakeoverExpired;
import ha.daemon.controller.Controller;
import ha.membership.agreement.TakeoverView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.Problem.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds the state of the takeover window to the quorum status. */
record TakeoverText(NodeName self, Controller controller) {

  QuorumStatus addTo(QuorumStatus quorum, Optional<TakeoverView> view) {
    if (view.isEmpty() || quorum.waiting().isEmpty()) {
      return quorum;
    }
    TakeoverStatus status = status(view.get());
    Waiting former = quorum.waiting().get();
    Waiting waiting =
        former
            .problem()
            .filter(_ -> former.nodes().contains(status.peer()))
            .map(p -> problem(p, status).withTimes(Optional.of(former.since()), status.resumes()))
            .map(p ->
                new Waiting(former.nodes(), former.since(), p.text(), p.remedy(), Optional.of(p)))
            .orElse(former);
    return new QuorumStatus(
        false,
        quorum.votes(),
        quorum.needed(),
        quorum.total(),
        waiting.text(),
        Optional.of(waiting),
        Optional.of(status));
  }

  /**
   * Lists a volume as running alone only while the local replica is Primary and up to date. The
   * takeover record is not enough, because it remains after a reboot or a disk failure.
   */
  private TakeoverStatus status(TakeoverView view) {
    var reported = Map.of(self, controller.report().attributes());
    List<ResourceId> alone =
        view.alone().stream()
            .filter(volume ->
                Replica.of(reported, volume, self)
                    .filter(own -> own.isPrimary() && own.isUpToDate())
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
            .map(expired -> expired.withFixes(TakeoverProblems.afterExpiry(peer)))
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
