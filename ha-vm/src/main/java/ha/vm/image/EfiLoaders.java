package ha.vm.image;

import ha.vm.OvaArchive.ArchiveReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the boot loaders in the FAT file system of an EFI system partition. The host's kernel must
 * not mount a guest's data. Only short names are read, which the firmware also accepts.
 */
public final class EfiLoaders {
  /** In the order of preference. Only shim starts GRUB with Secure Boot. */
  private static final List<String> NAMES =
      List.of(
          "SHIMX64.EFI", "SHIM.EFI", "GRUBX64.EFI", "SYSTEM~1.EFI", "BOOTMGFW.EFI", "LOADER.EFI");

  private static final String FALLBACK = "\\EFI\\BOOT\\BOOTX64.EFI";
  private static final int ENTRY = 32;
  private static final int MAX_CLUSTERS_READ = 200;
  private static final int MAX_LOADERS = 8;

  private final ImageBytes disk;
  private final long table;
  private final long data;
  private final int clusterBytes;
  private final int bits;
  private final List<String> files = new ArrayList<>();
  private int clustersRead;

  private EfiLoaders(ImageBytes disk, long offset) throws IOException {
    this.disk = disk;
    ByteBuffer boot = disk.read(offset, ImageBytes.SECTOR);
    long sector = ImageBytes.within(boot.getChar(11), 512, 4096);
    clusterBytes = (int) (sector * ImageBytes.within(Byte.toUnsignedInt(boot.get(13)), 1, 128));
    boolean fat32 = boot.getChar(22) == 0;
    table = offset + boot.getChar(14) * sector;
    long root =
        table + boot.get(16) * sector * (fat32 ? ImageBytes.uint32(boot, 36) : boot.getChar(22));
    data = root + Math.ceilDiv(boot.getChar(17) * ENTRY, sector) * sector;
    long sectors = boot.getChar(19) == 0 ? ImageBytes.uint32(boot, 32) : boot.getChar(19);
    bits = fat32 ? 32 : (offset + sectors * sector - data) / clusterBytes < 4085 ? 12 : 16;
    if (fat32) {
      readDirectory("", ImageBytes.uint32(boot, 44));
    } else {
      readEntries("", disk.read(root, (int) (data - root)));
    }
  }

  /**
   * The paths that need a boot entry. Empty if the disk has the loader that the firmware finds
   * itself.
   */
  public static List<String> on(ArchiveReader reader, long bytes) throws IOException {
    List<String> files = new ArrayList<>();
    for (long offset : PartitionTable.read(reader).efiPartitions().stream().limit(2).toList()) {
      try {
        files.addAll(
            new EfiLoaders(
                    new ImageBytes(reader, bytes, ByteOrder.LITTLE_ENDIAN, () -> false), offset)
                .files);
      } catch (IncompleteImageException e) {
        // The partition has no valid file system, so the firmware cannot use it either.
      }
    }
    return files.contains(FALLBACK)
        ? List.of()
        : NAMES.stream()
            .flatMap(name -> files.stream().filter(path -> path.endsWith("\\" + name)))
            .distinct()
            .limit(MAX_LOADERS)
            .toList();
  }

  private void readDirectory(String path, long first) throws IOException {
    long mask = (1L << Math.min(bits, 28)) - 1;
    for (long cluster = first;
        cluster >= 2 && cluster < mask - 8 && clustersRead++ < MAX_CLUSTERS_READ; ) {
      readEntries(path, disk.read(data + (cluster - 2) * clusterBytes, clusterBytes));
      cluster =
          (ImageBytes.uint32(disk.read(table + cluster * bits / 8, 4), 0) >> (cluster * bits % 8))
              & mask;
    }
  }

  private void readEntries(String directory, ByteBuffer entries) throws IOException {
    for (int at = 0; at < entries.limit() && entries.get(at) != 0; at += ENTRY) {
      String name = StandardCharsets.ISO_8859_1.decode(entries.slice(at, 11)).toString();
      String path =
          directory
              + "\\"
              + (name.substring(0, 8).strip() + "." + name.substring(8).strip())
                  .replaceFirst("\\.$", "");
      int attributes = entries.get(at + 11);
      // This omits long names, deleted files and the entries for a directory's parent.
      if ((attributes & 0x08) != 0 || !path.matches("\\\\EFI(\\\\\\w[\\w~.-]*){0,3}")) {
        continue;
      }
      if ((attributes & 0x10) != 0) {
        readDirectory(
            path,
            (bits == 32 ? (long) entries.getChar(at + 20) << 16 : 0) | entries.getChar(at + 26));
      } else if (path.equals(FALLBACK) || NAMES.stream().anyMatch(path::endsWith)) {
        files.add(path);
      }
    }
  }
}
