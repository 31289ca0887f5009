package ha.vm.image;

import static ha.vm.image.ImageBytes.SECTOR;
import static ha.vm.image.ImageBytes.uint32;
import static ha.vm.image.ImageBytes.within;

import ha.model.vm.DiskImage.ImageFormat;
import ha.vm.OvaArchive.ArchiveReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.BooleanSupplier;

/**
 * Checks that an image contains every block that it lists, and needs no parent. QEMU reads zeros
 * beyond the end of a file, and {@code qemu-img check} misses a cut within the last block.
 */
public final class ImageCompleteness {
  private static final int VHD_DIFFERENCING = 4;
  private static final int VDI_UNDO = 3;
  private static final int VDI_DIFFERENCING = 4;
  private static final int VHDX_HAS_PARENT = 2;
  private static final int VHDX_BLOCK_PRESENT = 6;

  // The first halves of GUIDs, as little-endian numbers.
  private static final long VHDX_BLOCK_TABLE = 0x4200_f623_2dc27766L;
  private static final long VHDX_METADATA = 0x4b9a_4790_8b7ca206L;
  private static final long VHDX_PARAMETERS = 0x4d43_fa36_caa16737L;
  private static final long VHDX_DISK_SIZE = 0x4876_cd1b_2fa54224L;
  private static final long VHDX_SECTOR_SIZE = 0x4709_a96f_8141bf1dL;

  private static final long CD_SECTOR = 2048;
  private static final int UDF_PARTITION = 5;
  private static final int UDF_WRITE_ONCE = 2;

  private ImageCompleteness() {}

  /**
   * Checks a disk image. The caller must also ask {@code qemu-img}, which detects a wrong format
   * and the names of other files.
   *
   * @param timedOut once it is true, the remaining tables of a large image are skipped
   * @throws IncompleteImageException if data is missing
   */
  public static void checkDisk(
      ImageFormat format, ArchiveReader reader, long length, BooleanSupplier timedOut)
      throws IOException {
    boolean bigEndian = format == ImageFormat.QCOW2 || format == ImageFormat.VHD;
    ByteOrder order = bigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    ImageBytes image = new ImageBytes(reader, length, order, timedOut);
    switch (format) {
      case RAW -> {} // It does not record its size.
      case QCOW2 -> Qcow2Tables.check(image);
      case VMDK -> VmdkTables.check(image);
      case VHDX -> checkVhdx(image);
      case VHD -> checkVhd(image);
      case VDI -> checkVdi(image);
    }
  }

  /**
   * Checks the size of an ISO 9660 volume (ECMA-119), or else of the UDF partitions (ECMA-167).
   *
   * @throws IncompleteImageException if data is missing
   */
  public static void checkIso(ArchiveReader reader, long length) throws IOException {
    ImageBytes image = new ImageBytes(reader, length, ByteOrder.LITTLE_ENDIAN, () -> false);
    for (int sector = 16; sector < 32; sector++) {
      if (image.has(sector * CD_SECTOR, "\1CD001")) {
        ByteBuffer volume = image.read(sector * CD_SECTOR, 132);
        image.require(0, uint32(volume, 80) * volume.getChar(128));
        return;
      }
    }
    if (!image.has(16 * CD_SECTOR + 1, "BEA01")) {
      return;
    }
    ByteBuffer anchor = image.read(256 * CD_SECTOR, 24);
    if (anchor.getShort(0) == 2 && anchor.getInt(12) == 256) {
      for (int i = 0; i < Math.min(64, uint32(anchor, 16) / CD_SECTOR); i++) {
        ByteBuffer descriptor = image.read((uint32(anchor, 20) + i) * CD_SECTOR, 196);
        // A write-once partition includes the unwritten rest of the disc.
        if (descriptor.getShort(0) == UDF_PARTITION && descriptor.getInt(184) != UDF_WRITE_ONCE) {
          image.require(uint32(descriptor, 188) * CD_SECTOR, uint32(descriptor, 192) * CD_SECTOR);
        }
      }
    }
  }

  /** See Microsoft's "Virtual Hard Disk Image Format Specification". */
  private static void checkVhd(ImageBytes image) throws IOException {
    // Only a fixed disk has no copy of its footer at the start.
    boolean fixed = !image.has(0, "conectix");
    long footerOffset = fixed ? (image.length() - 1) / SECTOR * SECTOR : 0;
    if (!image.has(footerOffset, "conectix")) {
      throw new IncompleteImageException(
          "it has no VHD footer, so it is truncated or has another format");
    }
    ByteBuffer footer = image.read(footerOffset, 64);
    if (footer.getInt(60) == VHD_DIFFERENCING) {
      throw IncompleteImageException.needsParent();
    } else if (fixed) {
      image.require(footer.getLong(48), footer.capacity());
      return;
    }
    ByteBuffer header = image.read(footer.getLong(16), 36);
    long blockBytes = uint32(header, 32);
    long bitmapBytes = Math.ceilDiv(blockBytes / SECTOR, 8 * SECTOR) * SECTOR;
    image.table(
        header.getLong(16),
        uint32(header, 28),
        4,
        (_, table, at) -> {
          if (table.getInt(at) != -1) {
            image.require(uint32(table, at) * SECTOR, bitmapBytes + blockBytes);
          }
        });
  }

  /** The signature includes the version 1.1, which is the only one that QEMU reads. */
  private static void checkVdi(ImageBytes image) throws IOException {
    if (!image.has(64, "\177\020\332\276\1\0\1\0")) {
      return;
    }
    ByteBuffer header = image.read(0, 392);
    if (header.getInt(76) == VDI_UNDO || header.getInt(76) == VDI_DIFFERENCING) {
      throw IncompleteImageException.needsParent();
    }
    long dataOffset = uint32(header, 344);
    long diskBytes = header.getLong(368);
    long blockBytes = uint32(header, 376);
    image.table(
        uint32(header, 340),
        uint32(header, 384),
        4,
        (block, table, at) -> {
          if (table.getInt(at) >= 0) {
            image.require(
                dataOffset + table.getInt(at) * blockBytes,
                Math.min(blockBytes, diskBytes - block * blockBytes));
          }
        });
  }

  /** See [MS-VHDX]. */
  private static void checkVhdx(ImageBytes image) throws IOException {
    if (!image.has(0, "vhdxfile")) {
      return;
    }
    ByteBuffer regions = image.read((192 << 10) + 16, 2047 * 32);
    long metadata = vhdxEntry(regions, VHDX_METADATA).getLong();
    ByteBuffer items = image.read(metadata + 32, 2047 * 32);
    ByteBuffer parameters = image.read(metadata + vhdxEntry(items, VHDX_PARAMETERS).getInt(), 8);
    if ((parameters.getInt(4) & VHDX_HAS_PARENT) != 0) {
      throw IncompleteImageException.needsParent();
    }
    long blockBytes = within(parameters.getInt(0), 1 << 20, 256 << 20);
    long diskBytes = image.read(metadata + vhdxEntry(items, VHDX_DISK_SIZE).getInt(), 8).getLong();
    int sector = image.read(metadata + vhdxEntry(items, VHDX_SECTOR_SIZE).getInt(), 4).getInt();
    // The table has an entry for a bitmap after each chunk of blocks.
    long chunk = (within(sector, 512, 4096) << 23) / blockBytes;
    long blocks = Math.ceilDiv(diskBytes, blockBytes);
    long tableOffset = vhdxEntry(regions, VHDX_BLOCK_TABLE).getLong();
    image.table(
        tableOffset,
        blocks + (blocks - 1) / chunk,
        8,
        (i, table, at) -> {
          if ((table.getLong(at) & 7) == VHDX_BLOCK_PRESENT && i % (chunk + 1) != chunk) {
            long block = i - i / (chunk + 1);
            image.require(
                table.getLong(at) & ~0xfffffL,
                Math.min(blockBytes, diskBytes - block * blockBytes));
          }
        });
  }

  /** Positions the table at the offset field of the entry with this GUID. */
  private static ByteBuffer vhdxEntry(ByteBuffer table, long guid) throws IOException {
    for (int at = 0; at < table.limit(); at += 32) {
      if (table.getLong(at) == guid) {
        return table.position(at + 16);
      }
    }
    throw IncompleteImageException.damaged();
  }
}
