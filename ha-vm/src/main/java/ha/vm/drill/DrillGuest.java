package ha.vm.drill;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The test VM. Its boot sector writes a numbered record about nine times a second, and broadcasts
 * the number when the write is complete. The BIOS does not enable the disk's cache, so QEMU flushes
 * each write. The broadcasts use an RTL8139, which needs the shortest driver.
 */
record DrillGuest(String id) {
  /** IEEE 802 reserves this type for local experiments. */
  static final int ETHER_TYPE = 0x88b6;

  /** Enough for eight hours of records. */
  static final long DISK_BYTES = 128 << 20;

  static final long MEMORY_BYTES = 64 << 20;

  private static final int IMAGE_BYTES = 1 << 20;

  /**
   * One broadcast.
   *
   * @param boot differs for each run of the guest
   * @param firstMissing the first record that this run did not find on its disk
   */
  record Acknowledgment(int boot, int firstMissing, int record) {}

  byte[] image() throws IOException {
    ByteBuffer image = ByteBuffer.allocate(IMAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    try (InputStream code = DrillGuest.class.getResourceAsStream("guest.hex")) {
      image.put(
          HexFormat.of()
              .parseHex(
                  new String(code.readAllBytes(), StandardCharsets.UTF_8)
                      .replaceAll("#.*|\\s", "")));
    }
    // The BIOS's disk request has its size, the buffer and the sector. The Ethernet frame follows.
    image.position(0x100).putInt(16).putInt(0x8000).putLong(1);
    image
        .put(HexFormat.of().parseHex("ffffffffffff"))
        .put(mac())
        .putShort(Short.reverseBytes((short) ETHER_TYPE))
        .put(mac());
    return image.putShort(510, (short) 0xaa55).array();
  }

  String networkXml(String bridge) {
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
