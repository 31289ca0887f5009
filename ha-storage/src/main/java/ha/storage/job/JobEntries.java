package ha.storage.job;

import ha.api.Refusal;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The log entries for the overrides and configuration changes of one job. */
record JobEntries(JobContext context, Job job) {
  static OperatorOverride.TargetRole stopOf(ResourceId resource) {
    return new OperatorOverride.TargetRole(resource, Role.STOPPED, Optional.empty());
  }

  /** An administrator's own stop is kept, so that a rollback does not lift it. */
  List<LedgerEntry> stop(ResourceId resource) {
    return context.isStopRequested(resource)
        ? List.of()
        : List.of(
            new LedgerEntry.OverrideSet(
                context.at(),
                stopOf(resource),
                job.author(),
                reason(),
                Optional.of(job.id()).filter(_ -> context.typedVms())));
  }

  /** Lifts the stop of a resource that is added or removed, whoever requested it. */
  List<LedgerEntry> forgetStop(ResourceId resource) {
    return context.record().override(stopOf(resource).key()).map(this::lifted).stream().toList();
  }

  List<LedgerEntry> liftOwnOverrides() {
    return context.record().overrides().stream().filter(this::isOwn).map(this::lifted).toList();
  }

  /** Before format 7, an override could not store the ID of its job. */
  private boolean isOwn(ClusterRecord.OverrideFact fact) {
    return fact.job()
        .map(id -> id == job.id())
        .orElseGet(() ->
            job.plan().target().isEmpty()
                && !fact.since().isBefore(job.started())
                && fact.reason().equals(reason()));
  }

  private LedgerEntry lifted(ClusterRecord.OverrideFact fact) {
    return new LedgerEntry.OverrideLifted(
        context.at(), fact.override().key(), job.author(), reason());
  }

  List<LedgerEntry> configure(String yaml) throws Refusal {
    return yaml.equals(context.yaml())
        ? List.of()
        : context.configuration().entries(yaml, job.author(), reason());
  }

  /** Removes the records of the former VMs on a volume. */
  List<LedgerEntry> forgetVms(Predicate<VmRecord> which) {
    return context.record().vms().stream()
        .filter(which)
        .<LedgerEntry>map(
            vm -> new LedgerEntry.VmChanged(context.at(), vm.name(), Optional.empty()))
        .toList();
  }

  String reason() {
    return "job " + job.id() + " (" + job.plan().title() + ")";
  }
}
