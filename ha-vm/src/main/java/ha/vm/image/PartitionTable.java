package ha.vm.image;

import ha.model.vm.BootFirmware;
import ha.vm.OvaArchive.ArchiveReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the MBR or GPT of a guest's disk says about booting. See chapter 5 of the UEFI
 * specification.
 *
 * @param efiPartitions the offsets of the EFI system partitions, in bytes
 */
record PartitionTable(List<Long> efiPartitions, boolean bootsWithBios) {
  static final int BYTES = 64 << 10;

  private static final int SECTOR = ImageBytes.SECTOR;
  private static final int BOOT_CODE_BYTES = 440;
  private static final int LEGACY_BOOTABLE = 4;

  // The first halves of GUIDs, as little-endian numbers.
  private static final long EFI_SYSTEM = 0x11d2_f81f_c12a7328L;
  private static final long BIOS_BOOT = 0x6e6f_6449_21686148L;
  private static final long FREEBSD_BOOT = 0x11dc_7f41_83bd6b9dL;

  static PartitionTable read(ArchiveReader reader) throws IOException {
    ImageBytes disk = new ImageBytes(reader, BYTES, ByteOrder.LITTLE_ENDIAN, () -> false);
    ByteBuffer start = disk.read(0, BYTES);
    List<Long> efi = new ArrayList<>();
    if (!disk.has(510, "\125\252")) {
      return new PartitionTable(efi, false);
    }
    String code = disk.text(0, BOOT_CODE_BYTES);
    // Windows also writes boot code to a GPT disk, where it finds nothing to start.
    boolean hasLoader = code.contains("GRUB");
    boolean gpt = false;
    for (int at = 446; at < 510; at += 16) {
      int type = Byte.toUnsignedInt(start.get(at + 4));
      gpt |= type == 0xee;
      hasLoader |= type != 0xee && start.get(at) == (byte) 0x80;
      if (type == 0xef) {
        efi.add(ImageBytes.uint32(start, at + 8) * SECTOR);
      }
    }
    if (gpt && disk.has(SECTOR, "EFI PART")) {
      int first = Math.clamp(start.getLong(SECTOR + 72), 2, BYTES) * SECTOR;
      int width = Math.clamp(start.getInt(SECTOR + 84), 128, BYTES);
      long end = Math.min(BYTES, first + ImageBytes.uint32(start, SECTOR + 80) * width);
      for (int at = first; at + width <= end; at += width) {
        long type = start.getLong(at);
        hasLoader |=
            type == BIOS_BOOT
                || type == FREEBSD_BOOT
                || (start.get(at + 48) & LEGACY_BOOTABLE) != 0;
        if (type == EFI_SYSTEM) {
          efi.add(start.getLong(at + 32) * SECTOR);
        }
      }
    }
    return new PartitionTable(efi, hasLoader && code.chars().anyMatch(value -> value != 0));
  }

  /** Empty if the disk boots with both kinds, or with neither. */
  Optional<BootFirmware> onlyFirmware() {
    return Optional.of(bootsWithBios ? BootFirmware.BIOS : BootFirmware.UEFI)
        .filter(_ -> bootsWithBios == efiPartitions.isEmpty());
  }
}
