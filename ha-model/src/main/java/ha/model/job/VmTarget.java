package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import java.util.Optional;

/**
 * The VM that a job works on.
 *
 * @param spec the settings that the job applies; also present if the preflight checks refused them
 * @param record the record after the job
 * @param deletedDisk the detached disk whose data the job deletes
 * @param seed replaces that of the volume
 */
public record VmTarget(
    ResourceId name,
    Optional<VmSpec> spec,
    Optional<VmRecord> record,
    Optional<String> deletedDisk,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<CloudInitSeed> seed) {

  public VmTarget(
      ResourceId name,
      Optional<VmSpec> spec,
      Optional<VmRecord> record,
      Optional<String> deletedDisk) {
    this(name, spec, record, deletedDisk, Optional.empty());
  }

  public VmTarget withSeed(Optional<CloudInitSeed> changed) {
    return new VmTarget(name, spec, record, deletedDisk, changed);
  }

  public static VmTarget of(ResourceId name) {
    return new VmTarget(name, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static VmTarget of(VmRecord vm, Optional<String> deletedDisk) {
    return new VmTarget(vm.name(), Optional.of(vm.spec()), Optional.of(vm), deletedDisk);
  }
}
