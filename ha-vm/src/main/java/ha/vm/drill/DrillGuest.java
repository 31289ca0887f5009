package ha.vm.drill;

import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The test VM. Its boot sector writes a numbered record about nine times a second, and broadcasts
 * the number when the write is complete. On KVM, the BIOS does not enable the disk's cache, so QEMU
 * flushes each write. On Xen, the guest is an HVM domain and flushes its IDE disk itself. The
 * broadcasts use an RTL8139, which needs the shortest driver.
 */
record DrillGuest(String id) {
  /** IEEE 802 reserves this type for local experiments. */
  static final int ETHER_TYPE = 0x88b6;

  /** Enough for eight hours of records. */
  static final long DISK_BYTES = 128 << 20;

  static final long MEMORY_BYTES = 64 << 20;

  private static final int IMAGE_BYTES = 1 << 20;

  /** PCI device IDs. */
  private static final int RTL8139 = 0x8139;

  private static final int NO_CARD = 0xffff;

  /** The first port of the ACPI power management registers. */
  private static final int XEN_ACPI_PORT = 0xb000;

  private static final int Q35_ACPI_PORT = 0x600;

  /** The settings with which Xen boots the image. The default network card is an RTL8139. */
  static final Map<String, String> XEN_SETTINGS = Map.of("xen-type", "hvm");

  /**
   * One broadcast.
   *
   * @param boot differs for each run of the guest
   * @param firstMissing the first record that this run did not find on its disk
   */
  record Acknowledgment(int boot, int firstMissing, int record) {}

  byte[] image(HypervisorType hypervisor) throws IOException {
    return image(hypervisor, RTL8139);
  }

  /** The image of a guest that writes its records, but sends no packets. */
  static byte[] silentImage(HypervisorType hypervisor) throws IOException {
    return new DrillGuest("000000").image(hypervisor, NO_CARD);
  }

  private byte[] image(HypervisorType hypervisor, int card) throws IOException {
    ByteBuffer image = ByteBuffer.allocate(IMAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    try (InputStream code = DrillGuest.class.getResourceAsStream("guest.hex")) {
      image.put(
          HexFormat.of()
              .parseHex(
                  new String(code.readAllBytes(), StandardCharsets.UTF_8)
                      .replaceAll("#.*|\\s", "")));
    }
    int acpiPort = hypervisor == HypervisorType.XEN ? XEN_ACPI_PORT : Q35_ACPI_PORT;
    image.position(0x170).putShort((short) acpiPort).putShort((short) card);
    // The BIOS's disk request has its size, the buffer and the sector. The Ethernet frame follows.
    image.position(0x180).putInt(16).putInt(0x8000).putLong(1);
    image
        .put(HexFormat.of().parseHex("ffffffffffff"))
        .put(mac())
        .putShort(Short.reverseBytes((short) ETHER_TYPE))
        .put(mac());
    return image.putShort(510, (short) 0xaa55).array();
  }

  /** The keys of the section {@code vms} that give the guest its devices. */
  Map<String, String> settings(HypervisorType hypervisor, String bridge) {
    return hypervisor == HypervisorType.XEN ? XEN_SETTINGS : Map.of(VmSpec.RAW, networkXml(bridge));
  }

  private String networkXml(String bridge) {
    return ("<devices><interface type='bridge'><source bridge='%s'/><mac address='%s'/><model"
            + " type='rtl8139'/><rom enabled='no'/><address type='pci' domain='0x0000'"
            + " bus='0x00' slot='0x10' function='0x0'/></interface></devices>")
        .formatted(bridge, HexFormat.ofDelimiter(":").formatHex(mac()));
  }

  /** Empty for the packet of another guest. */
  Optional<Acknowledgment> read(byte[] payload) {
    if (payload.length < 18 || !Arrays.equals(Arrays.copyOf(payload, 6), mac())) {
      return Optional.empty();
    }
    ByteBuffer numbers = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    return Optional.of(
        new Acknowledgment(numbers.getInt(6), numbers.getInt(10), numbers.getInt(14)));
  }

  private byte[] mac() {
    return HexFormat.of().parseHex("026861" + id);
  }
}
