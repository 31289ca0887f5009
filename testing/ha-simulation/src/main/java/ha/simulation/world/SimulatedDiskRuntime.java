package ha.simulation.world;

import ha.fencing.device.Deadline;
import ha.fencing.disk.BlockFile;
import ha.fencing.disk.DiskRuntime;
import ha.fencing.disk.FenceSignatures;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.simulation.world.SharedDisk.WriteFault;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/** Runs one daemon's fence disk code in virtual time, on the {@link SharedDisk}. */
final class SimulatedDiskRuntime implements DiskRuntime {
  private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration STALL = Duration.ofSeconds(12);

  private final SimulatedDaemon daemon;
  private final World world;
  private final SharedDisk disk;
  private boolean exiting;

  SimulatedDiskRuntime(SimulatedDaemon daemon) {
    this.daemon = daemon;
    this.world = daemon.world();
    this.disk = world.sharedDisk();
  }

  /** Lets the tasks react to the events of this moment, as a daemon that exits cleanly does. */
  void delayExit() {
    exiting = true;
  }

  @Override
  public FenceSignatures signatures() {
    NodeName self = daemon.machine().name();
    return new FenceSignatures(
        (peer, text) -> Optional.of(Sha256.hex(Stream.of(self, peer).sorted().toList() + text)),
        () -> daemon.core().agreement().format() >= Build.NEWEST);
  }

  @Override
  public long nanoTime() {
    return daemon.machine().mono().nanos();
  }

  @Override
  public Instant now() {
    return daemon.machine().wall();
  }

  @Override
  public void start(ThreadFactory threads, DiskTask task) {
    start(task);
  }

  void start(DiskTask task) {
    daemon.later(Duration.ZERO, () -> world.tasks().start(task::run));
  }

  /** The timeout follows the machine's clock, which may be slow. */
  @Override
  public boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException {
    Deadline end = deadlineAfter(timeout);
    while (!event.isDone() && !end.passed()) {
      world
          .tasks()
          .suspend(resume -> {
            daemon.later(end.remaining().plusMillis(1), resume);
            var _ = event.whenComplete((_, _) -> wake(resume));
          });
    }
    return event.isDone();
  }

  private void wake(Runnable resume) {
    world.timeline().after(Duration.ZERO, exiting ? resume : () -> daemon.post(resume));
  }

  @Override
  public BlockFile open(Path path, BlockFile.OpenMode mode) throws IOException {
    requireReachable();
    if (mode == BlockFile.OpenMode.READ_WRITE && disk.writeFault() == WriteFault.READ_ONLY) {
      throw new IOException("Read-only file system");
    }
    return new OpenFile();
  }

  private void requireReachable() throws IOException {
    if (!disk.isReachable(daemon.machine())) {
      throw new IOException("No route to host");
    }
  }

  private void block(Duration time) throws IOException {
    try {
      await(new CompletableFuture<>(), time);
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the simulation has ended");
    }
  }

  private final class OpenFile implements BlockFile {
    @Override
    public <T> Optional<T> read(int index, Class<T> type) throws IOException {
      requireReachable();
      return disk.blocks.read(index, type);
    }

    @Override
    public void write(int index, Object value) throws IOException {
      requireReachable();
      switch (disk.writeFault()) {
        case NONE -> disk.blocks.write(index, value);
        case FULL -> throw new IOException("No space left on device");
        case READ_ONLY -> throw new IOException("Read-only file system");
        case TIMES_OUT -> {
          block(MOUNT_TIMEOUT);
          disk.blocks.write(index, value);
          throw new IOException("Input/output error");
        }
        case STALLS -> {
          block(STALL);
          disk.blocks.write(index, value);
        }
      }
    }

    @Override
    public boolean isReplaced() {
      return false;
    }

    @Override
    public void close() {}
  }
}
