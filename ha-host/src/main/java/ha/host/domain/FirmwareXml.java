package ha.host.domain;

import ha.model.vm.DiskImage;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The parts of a domain's XML for UEFI and the TPM. */
public record FirmwareXml(VmRecord vm) {
  /** The socket of a VM's swtpm. It is named after the VM's AppArmor profile. */
  public static String tpmSocket(String uuid) {
    return "/run/had-tpm/libvirt-" + uuid + ".sock";
  }

  /** libvirt does not know where an external TPM keeps its state, but the agent must. */
  String metadata() {
    return each(DeviceType.TPM, "<tpm:state xmlns:tpm='urn:ha:tpm' dev='%s'/>"::formatted);
  }

  /** The variables are always raw. Code in another format needs libvirt 10.10. */
  String loader() {
    UefiFirmware code = vm.platform().firmware();
    boolean raw = code.format() == DiskImage.ImageFormat.RAW;
    return each(
        DeviceType.NVRAM,
        device ->
            """
            <loader readonly='yes' secure='yes' type='pflash'%s>%s</loader>
            <nvram type='%s'%s><source %s/></nvram>
            """
                .formatted(
                    raw ? "" : " format='" + code.format().driver() + "'",
                    code.path(),
                    LibvirtRenderer.sourceType(vm),
                    raw ? "" : " format='raw'",
                    LibvirtRenderer.source(vm, device)));
  }

  /** System Management Mode keeps the guest's kernel from writing to the variables directly. */
  String features() {
    return each(DeviceType.NVRAM, _ -> "<smm state='on'/>");
  }

  String tpm() {
    return each(
        DeviceType.TPM,
        _ ->
            """
            <tpm model='tpm-crb'>
              <backend type='external'><source type='unix' mode='connect' path='%s'/></backend>
            </tpm>
            """
                .formatted(tpmSocket(vm.uuid())));
  }

  private String each(DeviceType type, Function<String, String> xml) {
    return vm.attached(type).stream().map(VmDevice::source).map(xml).collect(Collectors.joining());
  }
}
