package ha.fencing.disk;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.fencing.disk.BlockFile.OpenMode;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Writes a reset message to a node's slot on a shared disk, and waits until the node's watchdog
 * must have reset it. For a node that has registered its {@link DiskPresence}, there are three
 * cases:
 *
 * <ul>
 *   <li>It can read the disk. It sees the message within the loss timeout, and stops feeding its
 *       watchdog.
 *   <li>It cannot read the disk and has no lease. It also stops feeding its watchdog.
 *   <li>It cannot read the disk but has a lease, so it shares a term with the fencing node. Within
 *       one lease time, it either learns of the fence from the log or loses its lease.
 * </ul>
 *
 * <p>The loss timeout and the lease run at the same time. The node is therefore reset after the
 * longer of the two, its reset time, and the rest of the margin (FenceDisk.tla). A message whose
 * signature the node does not accept makes its slot unreadable, so this also holds if the two nodes
 * disagree about their keys.
 */
final class DiskDevice implements FenceDevice {
  private static final Duration IO = Duration.ofSeconds(10);

  private final DiskRuntime runtime;
  private final DeviceId id;
  private final Path path;
  private final NodeName self;
  private final Incarnation first;
  private final Duration margin;
  private final Duration lease;

  /** The end of the wait for each written message. */
  private final Map<DiskMessage, Deadline> waits = new ConcurrentHashMap<>();

  /**
   * @param first the first incarnation of the local daemon process
   * @param margin covers the lease and clock drift
   * @param lease the longest membership lease
   */
  DiskDevice(
      DiskRuntime runtime,
      DeviceId id,
      Path path,
      NodeName self,
      Incarnation first,
      Duration margin,
      Duration lease) {
    this.runtime = runtime;
    this.id = id;
    this.path = path;
    this.self = self;
    this.first = first;
    this.margin = margin;
    this.lease = lease;
  }

  @Override
  public DeviceId id() {
    return id;
  }

  @Override
  public boolean readsPower() {
    return false;
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(7).plus(margin);
  }

  /** A written message, and the maximum time until the target is reset. */
  private record Sent(DiskMessage message, Duration resetWithin) {}

  /** An operation whose exceptions {@link #answer} converts to a result. */
  private interface Attempt {
    FenceResult result() throws IOException, InterruptedException;
  }

  /**
   * @param written whether the message may be on disk, and so may reset the node despite a failure
   */
  private static FenceResult answer(Attempt attempt, BooleanSupplier written) {
    try {
      return attempt.result();
    } catch (Refused e) {
      return e.result;
    } catch (IOException e) {
      Cause nothingDone =
          e instanceof UnusableDiskException ? Cause.BAD_CONFIGURATION : Cause.UNREACHABLE;
      return FenceResult.failed(written.getAsBoolean() ? Cause.FAILED : nothingDone, text(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return FenceResult.failed(Cause.CANCELLED, "interrupted");
    }
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    AtomicBoolean written = new AtomicBoolean();
    return answer(() -> reset(target, deadline, wanted, written), written::get);
  }

  private FenceResult reset(
      Target target, Deadline deadline, BooleanSupplier wanted, AtomicBoolean written)
      throws IOException, InterruptedException {
    Deadline limit = deadline.atMost(runtime.deadlineAfter(IO));
    // Hanging I/O can resume after the timeout, when the node may have returned. Check the limit
    // twice, because the permission check can block too.
    BooleanSupplier stillWanted = () -> !limit.passed() && wanted.getAsBoolean() && !limit.passed();
    Sent sent =
        onDisk(OpenMode.READ_WRITE, limit, disk -> send(disk, target, stillWanted, written));
    Deadline over =
        waits.computeIfAbsent(sent.message(), m -> runtime.deadlineAfter(sent.resetWithin()));
    runtime.await(new CompletableFuture<>(), over.atMost(deadline).remaining());
    if (!over.passed()) {
      return FenceResult.failed(
          Cause.TIMEOUT,
          "the fence message was written; waiting for the watchdog to reset the node, "
              + seconds(over.remaining())
              + " s remaining");
    }
    DiskMessage present = readMessage(target, runtime.deadlineAfter(IO));
    return present.equals(sent.message())
        ? new FenceResult(
            Cause.OFF_CONFIRMED,
            PowerState.UNKNOWN,
            "reset by its watchdog: the fence message has been in the node's disk slot for "
                + seconds(sent.resetWithin())
                + " s")
        : FenceResult.failed(Cause.FAILED, "the fence message was overwritten");
  }

  private Sent send(FenceDisk disk, Target target, BooleanSupplier wanted, AtomicBoolean written)
      throws IOException {
    if (target.incarnation().equals(Incarnation.UNKNOWN)) {
      throw new Refused(
          Cause.BAD_CONFIGURATION,
          "no daemon on "
              + target.node()
              + " is known to the cluster, so the fence message might not be read");
    }
    DiskPresence presence = promised(disk, target);
    if (disk.header().nodes().contains(self) && disk.message(self).isFor(first)) {
      throw new Refused(Cause.CANCELLED, "this node itself is being fenced through this disk");
    }
    Duration within = resetWithin(disk, presence);
    Optional<DiskMessage> earlier = ownMessage(disk, target);
    if (earlier.filter(waits::containsKey).isEmpty() && !wanted.getAsBoolean()) {
      throw new Refused(Cause.CANCELLED, "canceled before the fence message was written");
    }
    written.set(true);
    return new Sent(earlier.isPresent() ? earlier.get() : write(disk, target), within);
  }

  private Duration resetWithin(FenceDisk disk, DiskPresence presence) {
    Duration lastFeed = Durations.max(disk.header().lossTimeout(), lease);
    return lastFeed.plus(presence.watchdog()).plus(margin.minus(lease));
  }

  private DiskMessage write(FenceDisk disk, Target target) throws IOException {
    try {
      return disk.send(
          target.node(),
          DiskMessage.Kind.RESET,
          target.incarnation(),
          self.value(),
          runtime.now(),
          "fenced by the cluster",
          signature(target));
    } catch (IOException e) {
      return ownMessage(disk, target).orElseThrow(() -> e);
    }
  }

  /**
   * This node's reset message in the target's slot. Its write may have timed out: the target obeys
   * every message that can be read, so the wait can start when this node first reads it.
   */
  private Optional<DiskMessage> ownMessage(FenceDisk disk, Target target) throws IOException {
    return Optional.of(disk.message(target.node()))
        .filter(message ->
            message.kind() == DiskMessage.Kind.RESET
                && message.incarnation().equals(target.incarnation())
                && message.from().equals(self.value())
                && message.signature().equals(signature(target)));
  }

  private Optional<String> signature(Target target) {
    return runtime.signatures().sign(self, target.node(), target.incarnation());
  }

  private DiskMessage readMessage(Target target, Deadline deadline)
      throws IOException, InterruptedException {
    return onDisk(OpenMode.READ, deadline, disk -> disk.message(target.node()));
  }

  private DiskPresence promised(FenceDisk disk, Target target) throws IOException {
    Optional<DiskPresence> presence = disk.presence(target.node());
    if (presence.isEmpty()) {
      throw new Refused(
          Cause.BAD_CONFIGURATION,
          target.node()
              + " does not monitor this disk; set 'watchdog' in had.yaml on that node, and give the"
              + " node access to the disk");
    }
    boolean any = target.incarnation().equals(Incarnation.UNKNOWN);
    if (!any && !presence.get().covers(target.incarnation())) {
      throw new Refused(
          Cause.BAD_CONFIGURATION,
          "a different incarnation (run) of the daemon on "
              + target.node()
              + " monitors this disk: "
              + presence.get().first()
              + " to "
              + presence.get().life());
    }
    return presence.get();
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    return new FenceResult(
        Cause.ON_CONFIRMED, PowerState.UNKNOWN, "the node restarts automatically after a reset");
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    FenceResult unknown =
        FenceResult.read(PowerState.UNKNOWN, "this device cannot read the power state");
    List<DiskMessage> due =
        waits.entrySet().stream()
            .filter(wait -> wait.getValue().passed())
            .map(Map.Entry::getKey)
            .filter(sent ->
                sent.node().equals(target.node())
                    && sent.incarnation().equals(target.incarnation()))
            .toList();
    // The node may never have seen a message that was overwritten.
    return answer(
        () ->
            !due.isEmpty() && due.contains(readMessage(target, deadline))
                ? FenceResult.read(PowerState.OFF, "reset by its watchdog")
                : unknown,
        () -> false);
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    return answer(
        () -> onDisk(OpenMode.READ_WRITE, deadline, disk -> check(disk, target)), () -> false);
  }

  private FenceResult check(FenceDisk disk, Target target) throws IOException {
    disk.message(target.node());
    DiskPresence presence = promised(disk, target);
    try {
      disk.testWrite(runtime.now());
    } catch (IOException e) {
      throw new Refused(Cause.FAILED, path + " cannot store a fence message: " + text(e));
    }
    return FenceResult.read(
        PowerState.UNKNOWN,
        target.node()
            + " monitors its slot with a maximum reset time of "
            + seconds(presence.watchdog())
            + " s; the node is considered fenced "
            + seconds(resetWithin(disk, presence))
            + " s after the fence message");
  }

  /** An operation on the open disk. */
  private interface Work<T> {
    T on(FenceDisk disk) throws IOException;
  }

  /** Runs the I/O on its own thread with a timeout, because a disk can hang indefinitely. */
  private <T> T onDisk(OpenMode mode, Deadline deadline, Work<T> work)
      throws IOException, InterruptedException {
    CompletableFuture<T> done = new CompletableFuture<>();
    runtime.start(
        Thread.ofPlatform().daemon().name("fence-disk-" + id).factory(),
        () -> {
          try (FenceDisk disk = FenceDisk.open(runtime, path, mode)) {
            done.complete(work.on(disk));
          } catch (IOException | RuntimeException e) {
            done.completeExceptionally(e);
          }
        });
    if (!runtime.await(done, Durations.min(deadline.remaining(), IO))) {
      throw new IOException(path + " did not respond in time");
    }
    try {
      return done.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException io) {
        throw io;
      }
      throw new IOException("internal error in the fence disk driver: " + e.getCause(), e);
    }
  }

  private static String seconds(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? Long.toString(duration.toSeconds())
        : Double.toString(duration.toMillis() / 1000.0);
  }

  private static String text(IOException e) {
    return String.valueOf(e.getMessage());
  }

  /** Aborts an operation with a specific failure result. */
  private static final class Refused extends IOException {
    private static final long serialVersionUID = 1;
    private final transient FenceResult result;

    Refused(Cause cause, String why) {
      super(why);
      this.result = FenceResult.failed(cause, why);
    }
  }
}
