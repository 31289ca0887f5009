package ha.cli.command.upgrade;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest.ConfirmDefaults;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.model.ledger.NewDefault;
import ha.model.ledger.Revision;
import java.util.List;
import java.util.Optional;

/** The defaults that an upgraded cluster gets after its daemons. {@code effects} may be empty. */
record UnconfirmedDefaults(List<NewDefault> effects) {
  /** Empty if the cluster has them already. Asks only what a daemon of 1.2.0 can answer. */
  static Optional<UnconfirmedDefaults> of(Session session) {
    Revision active = session.revision(Optional.empty());
    if (active.newDefaults().isPresent()) {
      return Optional.empty();
    }
    ManagedVolumeList state = session.ask(Endpoints.MANAGED_VOLUMES);
    return Optional.of(
        new UnconfirmedDefaults(
            NewDefault.pending(active, session.definitions(), state.vms(), state.volumes())));
  }

  /** Returns false if the cluster keeps its older format, so that a downgrade stays possible. */
  boolean confirm(Session session, NodeUpgrade upgrade) {
    if (!OutdatedNode.allKnow(NewDefault.FORMAT, session)) {
      return false;
    }
    var request = new ConfirmDefaults(effects.stream().map(NewDefault::key).toList());
    Optional<ApiError> error =
        upgrade.insist(Endpoints.START_JOB, new JobRequest(request, false, ""));
    if (error.isPresent() && !error.get().is(RequestError.UPGRADE_REQUIRED)) {
      throw new CommandFailure(error.get());
    }
    return error.isEmpty();
  }
}
