package ha.vm.host;

import ha.model.vm.FirmwareVolume;
import ha.storage.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Adds boot entries to new UEFI variables, in EDK II's format for authenticated variables. */
final class BootEntries {
  private static final byte[] GLOBAL_VARIABLE =
      HexFormat.of().parseHex("61dfe48bca93d211aa0d00e098032b8c");
  private static final char START = 0x55aa;
  private static final byte ADDED = 0x3f;
  private static final byte DELETED = 0x3c;
  private static final int NON_VOLATILE_AT_BOOT_AND_RUNTIME = 7;
  private static final int STORE_HEADER = 28;
  private static final int VARIABLE_HEADER = 60;

  /** Above the entries of OVMF's templates. */
  private static final int FIRST_NUMBER = 0x100;

  private BootEntries() {}

  /** An entry has only a file's path, so the firmware looks for it on every disk. */
  static void add(DiskFile device, List<String> loaders) throws IOException {
    ByteBuffer store = buffer(Math.toIntExact(FirmwareVolume.NVRAM_BYTES));
    device.read(store, 0);
    int at = store.getChar(48) + STORE_HEADER;
    for (;
        store.getChar(at) == START;
        at = aligned(at + VARIABLE_HEADER + store.getInt(at + 36) + store.getInt(at + 40))) {
      if (store
          .slice(at + VARIABLE_HEADER, store.getInt(at + 36))
          .equals(ByteBuffer.wrap(text("BootOrder")))) {
        store.put(at + 2, DELETED);
      }
    }
    store.position(at);
    byte[] numbers = new byte[2 * loaders.size()];
    ByteBuffer order = ByteBuffer.wrap(numbers).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < loaders.size(); i++) {
      append(store, "Boot%04X".formatted(FIRST_NUMBER + i), loadOption(text(loaders.get(i))));
      order.putChar((char) (FIRST_NUMBER + i));
    }
    append(store, "BootOrder", numbers);
    device.write(store.rewind(), 0);
    device.flush();
  }

  /** An active option with the path as its description, a file path node, and the end node. */
  private static byte[] loadOption(byte[] path) {
    return buffer(14 + 2 * path.length)
        .putInt(1)
        .putChar((char) (path.length + 8))
        .put(path)
        .putChar((char) 0x0404)
        .putChar((char) (path.length + 4))
        .put(path)
        .putInt(0x0004_ff7f)
        .array();
  }

  private static void append(ByteBuffer store, String name, byte[] value) {
    store.putChar(START).put(ADDED).put((byte) 0).putInt(NON_VOLATILE_AT_BOOT_AND_RUNTIME);
    store.put(new byte[28]); // Only signed variables have a counter, a time and a key.
    store
        .putInt(text(name).length)
        .putInt(value.length)
        .put(GLOBAL_VARIABLE)
        .put(text(name))
        .put(value);
    store.position(aligned(store.position()));
  }

  private static int aligned(int offset) {
    return Math.ceilDiv(offset, 4) * 4;
  }

  private static byte[] text(String text) {
    return (text + "\0").getBytes(StandardCharsets.UTF_16LE);
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
