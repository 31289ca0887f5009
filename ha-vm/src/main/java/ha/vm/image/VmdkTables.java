package ha.vm.image;

import static ha.vm.image.ImageBytes.SECTOR;
import static ha.vm.image.ImageBytes.uint32;
import static ha.vm.image.ImageBytes.within;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/** The grains of a sparse or stream-optimized VMDK. See VMware's "Virtual Disk Format 5.0". */
final class VmdkTables {
  private static final String SIGNATURE = "KDMV";
  private static final long DIRECTORY_AT_END = -1;
  private static final int ZERO_GRAIN = 1;
  private static final int FLAG_MARKERS = 1 << 17;
  private static final int MARKER_BYTES = 12;
  private static final Pattern PARENT =
      Pattern.compile("(?im)^parentCID\\h*=\\h*(?!f{8}|0+\\b)\\p{XDigit}");

  private final ImageBytes image;
  private final ByteBuffer header;
  private final long diskBytes;
  private final long grainBytes;
  private final long tableEntries;
  private long lastMarker;

  private VmdkTables(ImageBytes image, ByteBuffer header) throws IOException {
    this.image = image;
    this.header = header;
    diskBytes = header.getLong(12) * SECTOR;
    grainBytes = within(header.getLong(20), 1, 1 << 21) * SECTOR;
    tableEntries = within(header.getInt(44), 1, 512);
  }

  static void check(ImageBytes image) throws IOException {
    if (!image.has(0, SIGNATURE)) {
      // QEMU would take it for a descriptor, and open the files that it names.
      throw new IncompleteImageException(
          "it is not a VMDK of a single file. For a disk of ESXi, use the file NAME-flat.vmdk with"
              + " the format raw");
    }
    ByteBuffer header = image.read(0, SECTOR);
    if (header.getLong(56) == DIRECTORY_AT_END) {
      long footer = (Math.ceilDiv(image.length(), SECTOR) - 2) * SECTOR;
      if (footer == 0 || !image.has(footer, SIGNATURE)) {
        throw IncompleteImageException.truncated("its footer is missing");
      }
      header = image.read(footer, SECTOR);
    }
    // QEMU reports a parent only if the descriptor also has its file name.
    int descriptorBytes = Math.clamp(header.getLong(36), 0, 20) * SECTOR;
    if (PARENT.matcher(image.text(header.getLong(28) * SECTOR, descriptorBytes)).find()) {
      throw IncompleteImageException.needsParent();
    }
    new VmdkTables(image, header).checkDirectory();
  }

  private void checkDirectory() throws IOException {
    long offset = header.getLong(56) * SECTOR;
    long tables = Math.ceilDiv(diskBytes, grainBytes * tableEntries);
    image.table(offset, tables, 4, (i, directory, at) -> checkTable(i, uint32(directory, at)));
    if (lastMarker != 0) {
      image.require(lastMarker + MARKER_BYTES, uint32(image.read(lastMarker, MARKER_BYTES), 8));
    }
  }

  private void checkTable(long index, long sector) throws IOException {
    if (sector > ZERO_GRAIN) {
      image.table(
          sector * SECTOR,
          tableEntries,
          4,
          (i, table, at) -> checkGrain(index * tableEntries + i, uint32(table, at)));
    }
  }

  /** A compressed grain starts with a marker that has its size. */
  private void checkGrain(long grain, long sector) throws IOException {
    if (sector <= ZERO_GRAIN) {
      return;
    }
    if ((header.getInt(8) & FLAG_MARKERS) != 0) {
      lastMarker = Math.max(lastMarker, sector * SECTOR);
    } else {
      image.require(sector * SECTOR, Math.min(grainBytes, diskBytes - grain * grainBytes));
    }
  }
}
