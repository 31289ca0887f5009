package ha.host.libvirt;

import ha.model.xml.XmlTree;
import java.util.List;
import java.util.Optional;

/**
 * The output of {@code virsh capabilities}.
 *
 * @param lacksKvm true if libvirt lists its guest types, and KVM is not among them
 * @param guestTypes a text that changes with an upgrade of QEMU
 */
public record HostCapabilities(Optional<String> uuid, boolean lacksKvm, String guestTypes) {
  public static final HostCapabilities UNKNOWN = new HostCapabilities(Optional.empty(), false, "");

  static HostCapabilities parse(String xml) {
    XmlTree root = XmlTree.parse(xml);
    List<String> types = root.attributes("guest/arch/domain", "type");
    return new HostCapabilities(
        root.text("host/uuid"),
        !types.isEmpty() && !types.contains("kvm"),
        xml.substring(Math.max(0, xml.indexOf("<guest>"))).strip());
  }
}
