package ha.model.job;

import ha.model.vm.HypervisorType;
import ha.model.vm.VmRecord;
import ha.model.volume.SnapshotSpec;
import java.util.Optional;

/** A job that copies a VM to a directory of one server. */
public record ExportDetail(String directory, Optional<SnapshotSpec> snapshot) implements JobDetail {
  public VmRecord vm() {
    return snapshot.flatMap(SnapshotSpec::vm).orElseThrow();
  }

  /** The file name of the hypervisor's definition. */
  public String definitionFile() {
    return vm().name() + (vm().hypervisor() == HypervisorType.XEN ? ".cfg" : ".xml");
  }

  @Override
  public String title() {
    return "vm export " + vm().name();
  }
}
