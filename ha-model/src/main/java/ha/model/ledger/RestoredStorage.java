package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of the cluster state that {@code hactl node restore} passes to the first leader.
 *
 * @param marks the outdated marks; other overrides are ignored
 * @param formerDefaults present if the saved cluster has volumes, and had not confirmed the {@link
 *     NewDefault}s
 */
public record RestoredStorage(
    List<ManagedVolume> volumes,
    List<OverrideFact> marks,
    List<VmRecord> vms,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> formerDefaults) {
  /** In the state directory. */
  public static final String FILE = "restored-storage.json";

  public static final RestoredStorage NONE = new RestoredStorage(List.of(), List.of());

  public RestoredStorage {
    volumes = List.copyOf(volumes);
    marks = List.copyOf(marks);
    vms = List.copyOf(vms);
  }

  public RestoredStorage(List<ManagedVolume> volumes, List<OverrideFact> marks) {
    this(volumes, marks, List.of(), Optional.empty());
  }

  /**
   * The entries to append after {@code last}. An epoch is a log index, so the old ones are void.
   */
  public List<LedgerEntry> entries(Position last, Instant at) {
    List<LedgerEntry> entries = new ArrayList<>();
    for (OverrideFact fact : marks) {
      if (fact.override() instanceof ReplicaBehind old) {
        ReplicaBehind mark =
            new ReplicaBehind(old.resource(), old.node(), last.index() + 1, old.writesLost());
        entries.add(new LedgerEntry.OverrideSet(fact.since(), mark, fact.author(), fact.reason()));
      }
    }
    volumes.forEach(volume ->
        entries.add(new LedgerEntry.VolumeChanged(at, volume.name(), Optional.of(volume))));
    vms.forEach(vm -> entries.add(new LedgerEntry.VmChanged(at, vm.name(), Optional.of(vm))));
    return entries;
  }
}
