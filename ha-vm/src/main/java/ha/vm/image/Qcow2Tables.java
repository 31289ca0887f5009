package ha.vm.image;

import static ha.vm.image.ImageBytes.SECTOR;
import static ha.vm.image.ImageBytes.uint32;
import static ha.vm.image.ImageBytes.within;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** The clusters of a qcow2 image, without its snapshots. See QEMU's {@code docs/interop/qcow2}. */
final class Qcow2Tables {
  private static final long OFFSET_MASK = 0x00ff_ffff_ffff_fe00L;
  private static final long READS_AS_ZEROS = 1;
  private static final long COMPRESSED = 1L << 62;
  private static final long FEATURE_DATA_FILE = 4;
  private static final long FEATURE_ZSTD = 8;
  private static final long FEATURE_SUBCLUSTERS = 16;

  private final ImageBytes image;
  private final ByteBuffer header;
  private final int clusterBits;
  private final int clusterBytes;
  private final long diskBytes;
  private final long features;

  /** The last compressed cluster whose final sector is not entirely in the file, or 0. */
  private long unpaddedCluster;

  private Qcow2Tables(ImageBytes image) throws IOException {
    this.image = image;
    header = image.read(0, 80);
    clusterBits = (int) within(header.getInt(20), 9, 21);
    clusterBytes = 1 << clusterBits;
    diskBytes = header.getLong(24);
    features = header.getInt(4) == 3 ? header.getLong(72) : 0;
  }

  static void check(ImageBytes image) throws IOException {
    if (image.has(0, "QFI\373\0\0\0\2") || image.has(0, "QFI\373\0\0\0\3")) {
      new Qcow2Tables(image).checkTables();
    }
  }

  private void checkTables() throws IOException {
    if (uses(FEATURE_DATA_FILE)) {
      return; // The caller refuses it, with the name of that file.
    }
    long l1Offset = header.getLong(40);
    long l1Entries = uint32(header, 36);
    // L2 tables and refcount blocks are spread over the file, so their offsets reveal most cuts.
    ImageBytes.EntryCheck exists =
        (_, table, at) -> image.require(table.getLong(at) & OFFSET_MASK, 1);
    image.table(l1Offset, l1Entries, 8, exists);
    image.table(header.getLong(48), uint32(header, 56) * clusterBytes / 8, 8, exists);
    image.table(l1Offset, l1Entries, 8, (i, l1, at) -> checkL2(i, l1.getLong(at) & OFFSET_MASK));
    if (unpaddedCluster != 0 && uses(FEATURE_ZSTD)) {
      checkZstdFrame(unpaddedCluster);
    } else if (unpaddedCluster != 0) {
      checkDeflateStream(unpaddedCluster);
    }
  }

  private void checkL2(long index, long offset) throws IOException {
    int width = uses(FEATURE_SUBCLUSTERS) ? 16 : 8;
    int entries = clusterBytes / width;
    if (offset != 0) {
      image.table(offset, entries, width, (i, l2, at) -> checkCluster(index * entries + i, l2, at));
    }
  }

  private void checkCluster(long cluster, ByteBuffer l2, int at) throws IOException {
    long entry = l2.getLong(at);
    if ((entry & COMPRESSED) != 0) {
      int offsetBits = 70 - clusterBits;
      long offset = entry & ((1L << offsetBits) - 1);
      long sectors = 1 + ((entry & (COMPRESSED - 1)) >> offsetBits);
      image.require(offset, 1);
      if ((offset / SECTOR + sectors) * SECTOR > image.length()) {
        unpaddedCluster = Math.max(unpaddedCluster, offset);
      }
    } else if ((entry & OFFSET_MASK) != 0 && (entry & READS_AS_ZEROS) == 0) {
      long subclusters =
          uses(FEATURE_SUBCLUSTERS) ? 32 - Integer.numberOfLeadingZeros(l2.getInt(at + 12)) : 32;
      image.require(
          entry & OFFSET_MASK,
          Math.min(subclusters * clusterBytes / 32, diskBytes - cluster * clusterBytes));
    }
  }

  /** The table has the size only in sectors, and a valid file can end within the last one. */
  private void checkDeflateStream(long offset) throws IOException {
    try (Inflater inflater = new Inflater(true)) {
      inflater.setInput(image.read(offset, (int) (image.length() - offset)));
      if (inflater.inflate(new byte[clusterBytes + 1]) < clusterBytes || !inflater.finished()) {
        throw IncompleteImageException.truncated("it ends within a compressed cluster");
      }
    } catch (DataFormatException _) {
      throw IncompleteImageException.damaged();
    }
  }

  /** Follows the block headers of RFC 8878, section 3.1.1. qcow2 uses no dictionary. */
  private void checkZstdFrame(long offset) throws IOException {
    int flags = Byte.toUnsignedInt(image.read(offset + 4, 1).get());
    int windowBytes = (flags & 32) == 0 ? 1 : 0;
    int checksumBytes = flags & 4;
    long end = offset + 5 + (flags < 64 ? 1 : windowBytes + (1 << (flags >> 6)));
    int block;
    do {
      block = Integer.reverseBytes(image.read(end - 1, 4).getInt()) >>> 8;
      boolean repeatsOneByte = (block & 6) == 2;
      end += 3 + (repeatsOneByte ? 1 : block >> 3);
    } while ((block & 1) == 0);
    image.require(0, end + checksumBytes);
  }

  private boolean uses(long feature) {
    return (features & feature) != 0;
  }
}
