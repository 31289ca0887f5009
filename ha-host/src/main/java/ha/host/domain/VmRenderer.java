package ha.host.domain;

import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/** Translates between a {@link VmRecord} and the formats of one hypervisor. */
public sealed interface VmRenderer permits LibvirtRenderer, XenRenderer {
  static VmRenderer of(HypervisorType hypervisor) {
    return hypervisor == HypervisorType.XEN ? new XenRenderer() : new LibvirtRenderer();
  }

  static String render(VmRecord vm) {
    return of(vm.hypervisor()).definition(vm);
  }

  /** The reasons why the record cannot be rendered. */
  List<String> problems(VmRecord vm);

  /** The domain XML or {@code xl} configuration of a record without problems. */
  String definition(VmRecord vm);

  /** One device, as the hypervisor's attach command takes it. */
  String device(VmRecord vm, VmDevice device);

  /**
   * Reads the output of {@code virsh dumpxml} or {@code xl list --long} for one running domain.
   *
   * @return empty if the output is invalid
   */
  Optional<RunningVm> observe(String output);
}
