package ha.backup.source;

import static ha.backup.overlay.OverlayLayout.BLOCK;

import ha.agents.command.MonoClock;
import ha.backup.overlay.OverlayLayout;
import ha.backup.restic.ReadRateLimit;
import ha.jobs.NodeStep;
import ha.model.MonoTime;
import ha.model.job.SnapshotFindings;
import ha.model.volume.VolumeSnapshot;
import ha.storage.host.DiskAccess;
import ha.storage.host.DiskFile;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/**
 * One disk of a snapshot.
 *
 * @param bytes the size of the guest's disk; a logical volume is larger
 */
public record SnapshotDevice(StorageHost host, String path, long bytes) {
  private static final int BUFFER_BYTES = 16 * BLOCK;

  /** Gets the blocks in ascending order. The last one of a disk can be shorter. */
  @FunctionalInterface
  public interface BlockListener {
    void accept(int number, ByteBuffer content) throws IOException;
  }

  /** A disk of the snapshot that the step's job has taken. */
  public static SnapshotDevice of(NodeStep run, int number)
      throws IOException, InterruptedException {
    DiskAccess.awaitFiles(run, run.job().plan().volumes().getFirst());
    VolumeSnapshot snapshot = SnapshotFindings.taken(run.job());
    VolumeSnapshot.SnapshotDisk disk =
        snapshot.disks().stream()
            .filter(one -> one.number() == number)
            .findFirst()
            .orElseThrow(() -> new IOException("the snapshot lacks disk " + number));
    return new SnapshotDevice(
        run.service(StorageHost.class),
        snapshot.device(run.job().plan().volumes().getFirst(), disk, run.self()),
        disk.bytes());
  }

  public BitSet allBlocks() {
    BitSet all = new BitSet();
    all.set(0, OverlayLayout.blockCount(bytes));
    return all;
  }

  /** The raw image, followed by zeros to the end of its last block. */
  public ReadableByteChannel image(BlockListener listener) throws IOException {
    return new BlockChannel(Optional.empty(), allBlocks(), listener);
  }

  /** The qcow2 file with these blocks. */
  public ReadableByteChannel overlay(OverlayLayout layout, BitSet blocks) throws IOException {
    return new BlockChannel(Optional.of(layout), blocks, (_, _) -> {});
  }

  /** Reads these blocks, at a limited rate. */
  public void scan(BitSet blocks, Optional<Long> bytesPerSecond, BlockListener listener)
      throws IOException, InterruptedException {
    ReadRateLimit limit = new ReadRateLimit(bytesPerSecond, MonoClock.SYSTEM.now());
    try (Arena arena = Arena.ofConfined();
        BlockChannel channel = new BlockChannel(Optional.empty(), blocks, listener)) {
      ByteBuffer buffer = arena.allocate(BUFFER_BYTES, DiskFile.ALIGNMENT).asByteBuffer();
      for (int count = 0; count >= 0; count = channel.read(buffer.clear())) {
        limit.await(count);
      }
    }
  }

  private final class BlockChannel implements ReadableByteChannel {
    private final Optional<OverlayLayout> layout;
    private final BitSet blocks;
    private final BlockListener listener;
    private final DiskFile file;
    private final DiskCourtesy courtesy = new DiskCourtesy(DiskCourtesy.SYSFS, Path.of(path));
    private int metadata;
    private int next;

    BlockChannel(Optional<OverlayLayout> layout, BitSet blocks, BlockListener listener)
        throws IOException {
      this.layout = layout;
      this.blocks = blocks;
      this.listener = listener;
      next = blocks.nextSetBit(0);
      file = host.openDirect(path);
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
      if (layout.isPresent() && metadata < layout.get().metadataClusters()) {
        target.put(layout.get().metadata(metadata++));
        return BLOCK;
      }
      if (next < 0) {
        return -1;
      }
      int count = 1;
      while (count < target.remaining() / BLOCK && blocks.get(next + count)) {
        count++;
      }
      long position = (long) next * BLOCK;
      int length = (int) Math.min((long) count * BLOCK, bytes - position);
      ByteBuffer data = target.slice(target.position(), length);
      fill(data, position);
      for (int i = 0; i < count; i++) {
        listener.accept(next + i, data.slice(i * BLOCK, Math.min(BLOCK, length - i * BLOCK)));
      }
      target.position(target.position() + length).put(new byte[count * BLOCK - length]);
      next = blocks.nextSetBit(next + count);
      if (next < 0) {
        // An LVM snapshot that has overflowed fails all reads, but not those already in progress.
        fill(DiskFile.alignedBuffer(DiskFile.ALIGNMENT), 0);
      }
      return count * BLOCK;
    }

    private void fill(ByteBuffer data, long position) throws IOException {
      MonoTime start = MonoClock.SYSTEM.now();
      try {
        file.read(data, position);
        Thread.sleep(courtesy.pauseAfter(MonoClock.SYSTEM.now().since(start)));
      } catch (IOException e) {
        throw new IOException(
            "cannot read %s after %d bytes (%s)".formatted(path, position, e.getMessage())
                + (Files.isRegularFile(Path.of(path))
                    ? ""
                    : "; the snapshot may have run out of space, so check the free space of the"
                        + " volume group with 'vgs'"),
            e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
