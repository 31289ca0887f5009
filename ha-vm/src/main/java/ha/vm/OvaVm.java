package ha.vm;

import ha.model.vm.DiskImage;
import ha.model.xml.XmlTree;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The VM that an OVA describes.
 *
 * @param disks the first one has an image, and is the boot disk
 * @param lacksDrivers whether the system is older than SATA and e1000e
 * @param virtioDisks whether the guest already uses virtio for all disks
 * @param unused the parts of the OVA that have no equivalent in the new VM
 */
public record OvaVm(
    String name,
    int cpus,
    long memoryBytes,
    boolean uefi,
    boolean secureBoot,
    boolean windows,
    boolean lacksDrivers,
    boolean virtioDisks,
    List<OvaDisk> disks,
    List<OvaNetwork> networks,
    List<String> unused) {

  /** Elements and attributes. Each needs far more of a daemon's heap than of the file. */
  private static final int MAX_XML_PARTS = 100_000;

  public OvaVm {
    disks = List.copyOf(disks);
    networks = List.copyOf(networks);
    unused = List.copyOf(unused);
  }

  /** One disk. */
  public sealed interface OvaDisk {}

  /**
   * A disk that has the content of a file in the archive.
   *
   * @param capacityBytes the size that the descriptor declares, which can differ from the size of
   *     the image; 0 if it is missing or invalid
   */
  public record OvaImage(
      String member, DiskImage.ImageFormat format, long capacityBytes, boolean gzip)
      implements OvaDisk {}

  public record OvaEmptyDisk(long bytes) implements OvaDisk {}

  /** A network interface. {@code name} is that of the network to which it was connected. */
  public record OvaNetwork(String name, Optional<String> mac, boolean virtio) {}

  /** For a disk that needs UEFI, although the descriptor does not say so. */
  public OvaVm withUefi() {
    return new OvaVm(
        name,
        cpus,
        memoryBytes,
        /* uefi= */ true,
        secureBoot,
        windows,
        lacksDrivers,
        virtioDisks,
        disks,
        networks,
        unused);
  }

  /** Reads the OVF descriptor, and checks that the archive has every disk that it names. */
  public static OvaVm in(OvaArchive archive) throws IOException, InvalidVmException {
    String descriptor =
        archive.names().stream()
            .filter(name -> name.toLowerCase(Locale.ROOT).endsWith(".ovf"))
            .findFirst()
            .orElseThrow(() -> new InvalidVmException("it contains no .ovf file"));
    XmlTree envelope;
    try {
      envelope = XmlTree.parseEditable(archive.content(descriptor), MAX_XML_PARTS);
    } catch (IllegalArgumentException e) {
      throw new InvalidVmException("it has invalid XML in " + descriptor + ": " + e.getMessage());
    }
    return new OvfReader(archive, descriptor, new OvfElement(envelope)).read();
  }

  /**
   * The settings for the firmware and the device models. Without virtio drivers, a guest needs SATA
   * and e1000e. Xen emulates devices for an HVM guest, and refuses UEFI later.
   */
  public SortedMap<String, String> hardware(boolean xen) {
    SortedMap<String, String> settings = new TreeMap<>();
    if (uefi || (windows && !xen)) {
      settings.put("firmware", uefi ? "uefi" : "bios");
    }
    if (xen) {
      settings.put("xen-type", "hvm");
      return settings;
    }
    if (windows || secureBoot) {
      settings.put("secure-boot", String.valueOf(secureBoot));
    }
    if (windows) {
      settings.put("os", "windows");
      settings.put("tpm", "false");
    }
    boolean virtioNetworks = networks.stream().allMatch(OvaNetwork::virtio);
    settings.put("disk-bus", virtioDisks ? "virtio" : "sata");
    settings.put("network-model", virtioNetworks && !networks.isEmpty() ? "virtio" : "e1000e");
    return settings;
  }
}
