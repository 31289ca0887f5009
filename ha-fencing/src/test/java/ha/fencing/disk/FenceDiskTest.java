package ha.fencing.disk;

import static ha.fencing.TestTime.LONG;
import static ha.fencing.TestTime.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.fencing.TestTime;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.json.Json;
import ha.model.ledger.FenceDiskAccess;
import ha.model.secret.PairTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Uses a file with direct I/O as the disk. */
final class FenceDiskTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation FORMER = new Incarnation(6);
  private static final Incarnation INCARNATION = new Incarnation(7);
  private static final Target TARGET = new Target(BOB, INCARNATION);
  private static final Duration COUNTDOWN = Duration.ofSeconds(1);
  private static final Duration LOSS = Duration.ofSeconds(3);
  private static final Duration MARGIN = Duration.ofMillis(200);

  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir(cleanup = CleanupMode.ALWAYS)
  private Path directory;

  private Path path = Path.of("/nowhere");
  private FenceDevice device = device(ALICE);

  @BeforeEach
  void prepare() throws IOException {
    path = directory.resolve("disk");
    Files.write(path, new byte[1 << 20]);
    FenceDisk.create(path, "test", List.of(ALICE, BOB), LOSS, AT);
    device = device(ALICE);
  }

  private static FenceSignatures keys(NodeName self, String key, boolean required) {
    return new FenceSignatures(
        (peer, text) ->
            Optional.of(Sha256.hex(key + Stream.of(self, peer).sorted().toList() + text)),
        () -> required);
  }

  private static DiskRuntime runtime(NodeName self) {
    return DiskRuntime.system(keys(self, "key", true));
  }

  private static DiskMessage sendSigned(
      FenceDisk disk, NodeName from, NodeName to, Incarnation incarnation) throws IOException {
    return disk.send(
        to,
        DiskMessage.Kind.RESET,
        incarnation,
        from.value(),
        AT,
        "test",
        runtime(from).signatures().sign(from, to, incarnation));
  }

  private FenceDevice device(NodeName self) {
    return new DiskDevice(
        runtime(self),
        new DeviceId("shared"),
        path,
        self,
        new Incarnation(3),
        MARGIN,
        Duration.ZERO);
  }

  private DiskSlotPoller bobWatches() {
    DiskSlotPoller poller = new DiskSlotPoller(runtime(BOB), path, BOB, INCARNATION, () -> {});
    poller.promise(INCARNATION, COUNTDOWN);
    await().until(() -> device.monitor(TARGET, Deadline.after(LONG)).success());
    return poller;
  }

  /** An attempt whose deadline passes as soon as its disk thread has written the message. */
  private FenceResult offUntilWritten() {
    Thread caller = Thread.currentThread();
    CompletableFuture<Thread> writer = new CompletableFuture<>();
    Deadline deadline =
        TestTime.expiringWhen(() -> {
          boolean expires = writer.isDone() && Thread.currentThread().equals(caller);
          if (expires) {
            await().until(() -> !writer.join().isAlive());
          }
          return expires;
        });
    return device.off(TARGET, deadline, () -> writer.complete(Thread.currentThread()));
  }

  @Test
  void nodeThatReadsTheMessageCountsAsOffOnlyAfterItsWatchdogTimeout() {
    try (DiskSlotPoller bob = bobWatches()) {
      await().until(bob::readable);
      long began = System.nanoTime();
      FenceResult early = offUntilWritten();
      assertThat(early.off()).isFalse();
      assertThat(early.cause().mayHaveActed()).as("bob obeys all the same").isTrue();
      assertThat(early.detail()).contains("s remaining");
      await().until(() -> bob.resetMessage().isPresent());
      assertThat(bob.resetMessage().orElseThrow()).contains("alice wrote a fence message");

      FenceResult off = device.off(TARGET, Deadline.after(LONG));

      assertThat(off.cause()).as(off.toString()).isEqualTo(Cause.OFF_CONFIRMED);
      assertThat(Duration.ofNanos(System.nanoTime() - began))
          .isGreaterThanOrEqualTo(COUNTDOWN.plus(LOSS).plus(MARGIN));
      assertThat(device.status(TARGET, Deadline.after(LONG)).off()).isTrue();
      assertThat(device.status(new Target(BOB, new Incarnation(8)), Deadline.after(LONG)).off())
          .isFalse();
    }
  }

  @Test
  void theLeaseAndTheLossTimeoutOverlap() {
    try (DiskSlotPoller _ = bobWatches()) {
      assertThat(waitWith(2, 5)).contains("considered fenced 7 s after");
      assertThat(waitWith(4, 5)).contains("considered fenced 6 s after");
    }
  }

  private String waitWith(int leaseSeconds, int marginSeconds) {
    return new DiskDevice(
            runtime(ALICE),
            new DeviceId("shared"),
            path,
            ALICE,
            new Incarnation(3),
            Duration.ofSeconds(marginSeconds),
            Duration.ofSeconds(leaseSeconds))
        .monitor(TARGET, Deadline.after(LONG))
        .detail();
  }

  @Test
  void nodeThatHasNotAnnouncedAWatchdogCannotBeFenced() {
    FenceResult result = device.off(TARGET, Deadline.after(LONG));

    assertThat(result.cause()).isEqualTo(Cause.BAD_CONFIGURATION);
    assertThat(result.detail()).contains("'watchdog' in had.yaml on that node");
  }

  @Test
  void onlyIncarnationsOfThePollingDaemonCanBeFenced() {
    try (DiskSlotPoller bob = bobWatches()) {
      Target another = new Target(BOB, FORMER);
      assertThat(device.off(another, Deadline.after(LONG)).cause())
          .isEqualTo(Cause.BAD_CONFIGURATION);
      assertThat(device.off(new Target(BOB, Incarnation.UNKNOWN), Deadline.after(LONG)).cause())
          .isEqualTo(Cause.BAD_CONFIGURATION);
      assertThat(bob.resetMessage()).isEmpty();
    }
  }

  @Test
  void nodeCannotBeFencedAfterACleanShutdown() {
    bobWatches().close();

    assertThat(device.monitor(TARGET, Deadline.after(LONG)).success()).isFalse();
  }

  @Test
  void nodeCanStillBeFencedAfterADaemonCrash() {
    bobWatches().stop(false);

    assertThat(device.monitor(TARGET, Deadline.after(LONG)).success()).isTrue();
  }

  @Test
  void messagesToFormerDaemonsAreVoid() throws IOException {
    send(BOB, FORMER);

    try (DiskSlotPoller bob = bobWatches()) {
      assertThat(bob.resetMessage()).isEmpty();
      send(BOB, INCARNATION);
      await().until(() -> bob.resetMessage().isPresent());
    }
  }

  @Test
  void nodeThatIsBeingFencedFencesNobody() throws IOException {
    try (DiskSlotPoller bob = bobWatches()) {
      send(ALICE, new Incarnation(3));

      assertThat(device.off(TARGET, Deadline.after(LONG)).cause()).isEqualTo(Cause.CANCELLED);
      assertThat(bob.resetMessage()).isEmpty();
    }
  }

  /** A hung disk can resume after the timeout, when the node may have returned. */
  @Test
  void noMessageIsWrittenAfterTheDeadline() {
    try (DiskSlotPoller bob = bobWatches()) {
      assertThat(device.off(TARGET, Deadline.after(Duration.ZERO)).off()).isFalse();

      await().during(Duration.ofSeconds(2)).until(() -> bob.resetMessage().isEmpty());
    }
  }

  /** The node returns during the disk access, which runs on another thread. */
  @Test
  void nodeThatIsBackWhenTheDiskAnswersGetsNoMessage() {
    Thread caller = Thread.currentThread();
    try (DiskSlotPoller bob = bobWatches()) {
      FenceResult result =
          device.off(TARGET, Deadline.after(LONG), () -> Thread.currentThread().equals(caller));

      assertThat(result.cause()).as(result.toString()).isEqualTo(Cause.CANCELLED);
      assertThat(bob.resetMessage()).isEmpty();
    }
  }

  @Test
  void overwrittenMessageConfirmsNoFence() throws IOException {
    try (DiskSlotPoller bob = bobWatches()) {
      assertThat(offUntilWritten().off()).isFalse();
      try (FenceDisk disk = FenceDisk.open(path)) {
        disk.send(BOB, DiskMessage.Kind.CLEAR, Incarnation.UNKNOWN, "root@alice", AT, "");
      }

      FenceResult after = offUntilWritten();

      assertThat(after.off()).isFalse();
      await().until(bob::readable);
    }
  }

  @Test
  void damagedDiskIsDetected() throws IOException {
    try (DiskSlotPoller bob = bobWatches()) {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
        channel.write(ByteBuffer.allocate(512), 3 * 4096 + 100);
      }
      await().atMost(LOSS.plusSeconds(5)).until(() -> !bob.readable());
      assertThat(device.off(TARGET, Deadline.after(LONG)).detail()).contains("damaged");

      send(BOB, Incarnation.UNKNOWN);
      await().until(bob::readable);
    }
  }

  /** Bob has seen the message, and is reset whether or not anybody can read it again. */
  @Test
  void diskLossAfterTheWriteReportsThatTheFenceMayHaveActed() throws IOException {
    try (DiskSlotPoller bob = bobWatches()) {
      Thread.startVirtualThread(() -> {
        await().until(() -> bob.resetMessage().isPresent());
        path.toFile().delete();
      });

      FenceResult result = device.off(TARGET, Deadline.after(LONG));

      assertThat(result.off()).isFalse();
      assertThat(result.cause().mayHaveActed()).as(result.toString()).isTrue();
    }
  }

  @Test
  void diskThatRefusesWritesIsStillReadButFailsItsCheck() {
    FaultyDisk nas = new FaultyDisk();
    try (var bob = new DiskSlotPoller(nas, path, BOB, INCARNATION, () -> {})) {
      bob.promise(INCARNATION, COUNTDOWN);
      await().until(() -> bob.access() == FenceDiskAccess.READABLE);
      nas.refusesWrites = true;
      bob.promise(new Incarnation(8), COUNTDOWN);

      await().until(() -> bob.access() == FenceDiskAccess.UNWRITABLE);

      assertThat(bob.readable()).isTrue();
      assertThat(deviceOn(nas).monitor(TARGET, Deadline.after(LONG)).detail())
          .contains("cannot store a fence message");
    }
  }

  @Test
  void messageWhoseWriteTimedOutIsNotWrittenAgain() throws IOException {
    FaultyDisk nas = new FaultyDisk();
    nas.timesOut = true;
    try (DiskSlotPoller _ = bobWatches();
        FenceDisk disk = FenceDisk.open(path)) {
      DiskMessage late = sendSigned(disk, ALICE, BOB, INCARNATION);

      assertThat(deviceOn(nas).off(TARGET, Deadline.after(LONG)).off()).isTrue();

      assertThat(disk.message(BOB)).isEqualTo(late);
    }
  }

  /** Bob has rebooted since the first fence, and ignores its message. */
  @Test
  void secondFenceWritesANewMessage() throws IOException {
    try (FenceDisk disk = FenceDisk.open(path)) {
      disk.send(BOB, DiskMessage.Kind.RESET, FORMER, "alice", AT, "first fence");
    }
    DiskRuntime withoutKey = DiskRuntime.system(new FenceSignatures(PairTags.NONE, () -> false));
    try (var bob = new DiskSlotPoller(withoutKey, path, BOB, INCARNATION, () -> {})) {
      bob.promise(INCARNATION, COUNTDOWN);
      await().until(() -> device.monitor(TARGET, Deadline.after(LONG)).success());

      assertThat(deviceOn(withoutKey).off(TARGET, Deadline.after(LONG)).off()).isTrue();

      await().until(() -> bob.resetMessage().isPresent());
    }
  }

  @Test
  void unsignedMessageResetsNobodyAndIsReplacedByARealFence() throws IOException {
    try (DiskSlotPoller bob = bobWatches();
        FenceDisk disk = FenceDisk.open(path)) {
      disk.send(BOB, DiskMessage.Kind.RESET, INCARNATION, "alice", AT, "unsigned");
      await().atMost(LONG).until(() -> !bob.readable());
      assertThat(bob.resetMessage()).isEmpty();

      assertThat(offUntilWritten().off()).isFalse();

      await().until(() -> bob.resetMessage().isPresent());
    }
  }

  @Test
  void signatureFitsOnlyItsKeySenderTargetAndIncarnation() {
    FenceSignatures bob = keys(BOB, "key", true);
    Optional<String> right = keys(ALICE, "key", true).sign(ALICE, BOB, INCARNATION);

    assertThat(bob.accepts(reset("alice", INCARNATION, right))).isTrue();
    assertThat(
            List.of(
                reset("alice", new Incarnation(8), right),
                reset("carol", INCARNATION, right),
                reset("root@alice", INCARNATION, right),
                reset("", INCARNATION, right),
                reset("alice", INCARNATION, Optional.empty()),
                reset("alice", INCARNATION, bob.sign(BOB, ALICE, INCARNATION)),
                reset(
                    "alice",
                    INCARNATION,
                    keys(ALICE, "other", true).sign(ALICE, BOB, INCARNATION))))
        .noneMatch(bob::accepts);
    assertThat(FenceSignatures.NONE.accepts(reset("alice", INCARNATION, Optional.empty())))
        .isFalse();
  }

  @Test
  void messageOfThePreviousReleaseCountsUntilTheUpgradeEnds() {
    DiskMessage old =
        Json.read(
            """
            {"sequence":2,"node":"bob","kind":"RESET","incarnation":7,"from":"alice",
             "at":"2026-01-01T00:00:00Z","reason":"fenced by the cluster"}
            """,
            DiskMessage.class);

    assertThat(keys(BOB, "key", false).accepts(old)).isTrue();
    assertThat(keys(BOB, "key", true).accepts(old)).isFalse();
  }

  private static DiskMessage reset(String from, Incarnation target, Optional<String> signature) {
    return new DiskMessage(2, BOB, DiskMessage.Kind.RESET, target, from, AT, "", signature);
  }

  private FenceDevice deviceOn(DiskRuntime runtime) {
    return new DiskDevice(
        runtime, new DeviceId("shared"), path, ALICE, new Incarnation(3), MARGIN, Duration.ZERO);
  }

  /** A real file whose writes fail. */
  private static final class FaultyDisk extends SystemDiskRuntime {
    volatile boolean refusesWrites;
    volatile boolean timesOut;

    FaultyDisk() {
      super(keys(ALICE, "key", true));
    }

    @Override
    public BlockFile open(Path path, BlockFile.OpenMode mode) throws IOException {
      BlockFile file = super.open(path, mode);
      return new BlockFile() {
        @Override
        public <T> Optional<T> read(int index, Class<T> type) throws IOException {
          return file.read(index, type);
        }

        @Override
        public void write(int index, Object value) throws IOException {
          if (refusesWrites) {
            throw new IOException("No space left on device");
          }
          file.write(index, value);
          if (timesOut) {
            throw new IOException("Input/output error");
          }
        }

        @Override
        public boolean isReplaced() throws IOException {
          return file.isReplaced();
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }

  @Test
  void unpreparedDiskIsRefused() throws IOException {
    Path other = directory.resolve("other");
    Files.write(other, new byte[1 << 16]);
    assertThatThrownBy(() -> FenceDisk.open(other)).hasMessageContaining("is not initialized");
    assertThatThrownBy(() -> FenceDisk.open(directory.resolve("none")))
        .hasMessageContaining("does not exist");
    assertThat(FenceDisk.isPrepared(other)).isFalse();
    assertThat(FenceDisk.isPrepared(path)).isTrue();
    try (FenceDisk disk = FenceDisk.open(path)) {
      assertThat(disk.presence(BOB)).isEqualTo(Optional.empty());
      assertThatThrownBy(() -> disk.message(new NodeName("carol")))
          .hasMessageContaining("no slot for carol");
    }
  }

  private void send(NodeName to, Incarnation incarnation) throws IOException {
    try (FenceDisk disk = FenceDisk.open(path)) {
      sendSigned(disk, new NodeName("carol"), to, incarnation);
    }
  }

  @Test
  void messageThatWasClearedProvesNoReset() throws IOException {
    try (DiskSlotPoller _ = bobWatches()) {
      assertThat(device.off(TARGET, Deadline.after(LONG)).cause()).isEqualTo(Cause.OFF_CONFIRMED);
    }
    try (FenceDisk disk = FenceDisk.open(path)) {
      disk.send(BOB, DiskMessage.Kind.CLEAR, Incarnation.UNKNOWN, "root", Instant.EPOCH, "cleared");
    }
    assertThat(device.status(TARGET, Deadline.after(LONG)).off()).isFalse();
  }

  @Test
  void aNodeReadsTheCopyThatHasReplacedItsFile() throws IOException {
    try (var poller = new DiskSlotPoller(runtime(BOB), path, BOB, INCARNATION, () -> {})) {
      await().until(poller::readable);
      Path copy = Files.copy(path, path.resolveSibling("copy"));
      Files.move(copy, path, StandardCopyOption.ATOMIC_MOVE);
      try (FenceDisk restored = FenceDisk.open(path)) {
        sendSigned(restored, ALICE, BOB, INCARNATION);
      }
      await().atMost(Duration.ofMinutes(1)).until(() -> poller.resetMessage().isPresent());
    }
  }
}
