package ha.storage.plan;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.VolumeRequest.ConfirmDefaults;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.JobSchedule;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NewDefault;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Records that the owner has confirmed the {@link NewDefault}s. */
record DefaultsConfirmation(JobDraft draft) {
  /** A new cluster begins in the older format if a node is missing. It needs no confirmation. */
  static final JobSchedule SCHEDULE =
      new JobSchedule(
          "new-defaults",
          Duration.ofSeconds(15),
          Duration.ofMinutes(1),
          JobSchedule.PerCheck.ONE_REQUEST,
          (definitions, record) -> !owed(definitions, record).isEmpty(),
          state ->
              Optional.of(owed(state.definitions(), state.record()))
                  .filter(keys -> !keys.isEmpty())
                  .stream()
                  .map(keys ->
                      new JobSchedule.DueRequest(
                          new ConfirmDefaults(keys), "new cluster", "activation of the defaults"))
                  .toList());

  static List<String> owed(Definitions definitions, ClusterRecord record) {
    return record.revision().filter(active -> active.newDefaults().isPresent()).stream()
        .flatMap(active ->
            NewDefault.pending(active, definitions, record.vms(), record.volumes()).stream())
        .map(NewDefault::key)
        .toList();
  }

  void record(ConfirmDefaults request) throws Refusal {
    JobContext context = draft.context();
    ClusterRecord record = context.record();
    Revision active = record.revision().orElseThrow();
    if (active.hasNewDefaults()) {
      return;
    }
    for (NewDefault pending :
        NewDefault.pending(active, context.definitions(), record.vms(), record.volumes())) {
      if (!request.previewed().contains(pending.key())) {
        throw new Refusal(
            ApiError.Kind.REFUSED,
            RequestError.CONFIGURATION_CONFLICT,
            "the new defaults were not confirmed, because the preview lacked '"
                + pending.key()
                + "'",
            Fix.hactl("upgrade").after("to see a new preview, run"));
      }
    }
    for (ManagedVolume volume : NewDefault.unverified(active, record.vms(), record.volumes())) {
      draft.record(
          volume.with(
              new VerifyState(
                  VerifyState.monthly(context.at()).schedule(), volume.verify().last())));
    }
    for (LedgerEntry entry :
        context
            .configuration()
            .entries(active.yaml(), draft.author(), "turned on the new defaults")) {
      draft.entries.add(
          entry instanceof LedgerEntry.DefinitionsApplied applied
              ? applied.withNewDefaults(true)
              : entry);
    }
  }
}
