package ha.storage.plan;

import ha.api.Refusal;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.volume.ManagedVolume;
import ha.storage.job.JobContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the parts of a job while it is planned. */
final class JobDraft {
  /** Committed when the job is accepted. */
  final List<LedgerEntry> entries = new ArrayList<>();

  final List<String> warnings = new ArrayList<>();
  private final JobContext context;
  private final String author;
  private final String reason;
  private String yaml;

  JobDraft(JobContext context, String author, String reason) {
    this.context = context;
    this.author = author;
    this.reason = reason;
    yaml = context.yaml();
  }

  /** The configuration after the job. */
  String yaml() {
    return yaml;
  }

  /** Refuses now what the job could not apply later. */
  void check(String next) throws Refusal {
    context.configuration().entries(next, author, reason);
    yaml = next;
  }

  /** Adds a running VM. An earlier VM with its name may have been stopped before its removal. */
  void adopt(ResourceId vm, String next) throws Refusal {
    String why = "adopted resource " + vm + (reason.isEmpty() ? "" : ": " + reason);
    String stop = new OperatorOverride.TargetRole(vm, Role.STOPPED, Optional.empty()).key();
    if (context.record().override(stop).isPresent()) {
      entries.add(new LedgerEntry.OverrideLifted(context.at(), stop, author, why));
    }
    entries.addAll(context.configuration().entries(next, author, why));
    yaml = next;
  }

  void record(ManagedVolume volume) {
    entries.add(new LedgerEntry.VolumeChanged(context.at(), volume.name(), Optional.of(volume)));
  }
}
