package ha.model.job;

import ha.model.ResourceId;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import java.util.Optional;

/**
 * The VM that a job works on.
 *
 * @param spec the settings that the job applies; also present if the preflight checks refused them
 * @param record the record after the job
 * @param deletedDisk the detached disk whose data the job deletes
 */
public record VmTarget(
    ResourceId name,
    Optional<VmSpec> spec,
    Optional<VmRecord> record,
    Optional<String> deletedDisk) {
  public static VmTarget of(ResourceId name) {
    return new VmTarget(name, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static VmTarget of(VmRecord vm, Optional<String> deletedDisk) {
    return new VmTarget(vm.name(), Optional.of(vm.spec()), Optional.of(vm), deletedDisk);
  }
}
