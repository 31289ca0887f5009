package ha.vm.snapshot;

import ha.agents.command.MonoClock;
import ha.host.HypervisorDriver.ListedGuest;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.job.SnapshotFindings.GuestThawed;
import ha.model.json.Json;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmRecord;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Freezes and pauses the guest on a volume for a limited time. A note in {@code /run} precedes each
 * action, so that this node can undo it without a leader, and after a crash of its daemon.
 */
record GuestHold(StorageHost host, ResourceId volume, MonoClock clock) {
  static final String DIRECTORY = "/run/ha-snapshots";
  static final Duration LIMIT = Duration.ofSeconds(45);

  private static final Logger LOG = LoggerFactory.getLogger(GuestHold.class);
  private static final String SUFFIX = ".guest";

  /** A job's step and the deadline can release a guest at the same time. */
  private static final Map<ResourceId, ReentrantLock> LOCKS = new ConcurrentHashMap<>();

  /**
   * The content of the note.
   *
   * @param snapshot its ID; empty as soon as the release has begun
   */
  record HoldNote(
      String snapshot,
      long sinceNanos,
      String vm,
      boolean xen,
      int domain,
      boolean frozen,
      boolean paused) {
    private HoldNote released(boolean stillPaused) {
      return new HoldNote("", sinceNanos, vm, xen, domain, frozen, stillPaused);
    }
  }

  /** The outcome of a release for the guest's file systems. */
  enum ThawResult {
    THAWED,
    NOT_FROZEN,
    FAILED
  }

  /** The volumes whose guest may be frozen or paused. */
  static List<ResourceId> volumes(StorageHost host) throws IOException, InterruptedException {
    return host.list(DIRECTORY).stream()
        .filter(file -> file.endsWith(SUFFIX))
        .map(file -> new ResourceId(file.substring(0, file.length() - SUFFIX.length())))
        .toList();
  }

  /**
   * A guest that is already paused stays so.
   *
   * @return empty if the VM is not on this node
   */
  Optional<SnapshotConsistency> hold(String snapshot, VmRecord vm, boolean pause)
      throws IOException, InterruptedException {
    ReentrantLock lock = lock();
    try {
      boolean stillFrozen = release() == ThawResult.FAILED;
      boolean xen = vm.hypervisor() == HypervisorType.XEN;
      GuestControl control = control(xen);
      ListedGuest guest = control.find(vm.name().value()).orElse(null);
      if (guest == null) {
        return Optional.empty();
      }
      boolean freeze = guest.running() && vm.spec().freezes() && control.hasAgent(guest.id());
      HoldNote note =
          new HoldNote(
              snapshot,
              clock.now().nanos(),
              vm.name().value(),
              xen,
              guest.id(),
              freeze || stillFrozen,
              pause && guest.running());
      write(note);
      startTimer(note);
      boolean frozen = freeze && freeze(note);
      if (note.paused()) {
        control.pause(guest.id());
      }
      return Optional.of(
          frozen ? SnapshotConsistency.FROZEN : SnapshotConsistency.CRASH_CONSISTENT);
    } finally {
      lock.unlock();
    }
  }

  /** After a failure, the guest may be partly frozen or may freeze later, so the note stays. */
  private boolean freeze(HoldNote note) throws InterruptedException {
    try {
      control(note.xen()).freeze(note.domain());
      return true;
    } catch (IOException e) {
      LOG.warn(
          "cannot freeze {}, so its snapshot is crash-consistent: {}", note.vm(), e.getMessage());
      return false;
    }
  }

  /** Releases the guest even if no daemon runs or responds at the deadline. */
  private void startTimer(HoldNote note) throws InterruptedException {
    GuestControl control = control(note.xen());
    List<String> commands = new ArrayList<>();
    if (note.paused()) {
      commands.add(String.join(" ", control.resumeCommand(note.domain())));
    }
    if (note.frozen()) {
      commands.add(String.join(" ", control.thawCommand(note.domain())));
    }
    if (commands.isEmpty()) {
      return;
    }
    String script =
        "if grep -qs %d %s; then %s; fi"
            .formatted(Math.abs(note.sinceNanos()), path(), String.join("; ", commands));
    List<String> timer =
        List.of(
            "systemd-run",
            "--quiet",
            "--collect",
            "--on-active=" + (LIMIT.toSeconds() + 5),
            "--timer-property=AccuracySec=1",
            "/bin/sh",
            "-c",
            script);
    try {
      new StorageTools(host).run(Duration.ofSeconds(5), timer);
    } catch (IOException e) {
      LOG.info("only the daemon will thaw {}: {}", note.vm(), e.getMessage());
    }
  }

  /**
   * Releases the guest that {@link #hold} has found.
   *
   * @param consistency the result of {@link #hold}
   * @throws IOException also if the guest was released before this call
   */
  GuestThawed finish(String snapshot, SnapshotConsistency consistency)
      throws IOException, InterruptedException {
    ReentrantLock lock = lock();
    try {
      Optional<HoldNote> note =
          read().filter(held -> held.snapshot().equals(snapshot) && !isOverdue(held));
      ThawResult result = release();
      if (note.isEmpty()) {
        throw new IOException(
            "the guest was thawed too early, because the snapshot took longer than %ds or the daemon restarted"
                .formatted(LIMIT.toSeconds()));
      }
      boolean frozen = consistency == SnapshotConsistency.FROZEN;
      if (frozen && result == ThawResult.FAILED) {
        throw new IOException(
            "the guest agent has not thawed the guest's file systems; the node keeps trying, so"
                + " restart the VM only if it stays frozen");
      }
      return new GuestThawed(
          frozen && result == ThawResult.THAWED
              ? consistency
              : SnapshotConsistency.CRASH_CONSISTENT,
          note.get().frozen() || note.get().paused() ? age(note.get()) : Duration.ZERO);
    } finally {
      lock.unlock();
    }
  }

  /** Releases the guest if its deadline has passed, or if an earlier release has failed. */
  void releaseIfDue() throws IOException, InterruptedException {
    ReentrantLock lock = lock();
    try {
      if (read().filter(note -> note.snapshot().isEmpty() || isOverdue(note)).isPresent()
          && release() == ThawResult.FAILED) {
        throw new IOException("its guest agent does not thaw the file systems");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Resumes and thaws the guest, if necessary. The note is deleted only after that. */
  ThawResult release() throws IOException, InterruptedException {
    ReentrantLock lock = lock();
    try {
      HoldNote note = read().orElse(null);
      if (note == null) {
        return ThawResult.NOT_FROZEN;
      }
      write(note.released(note.paused()));
      GuestControl control = control(note.xen());
      Optional<ListedGuest> guest =
          control.find(note.vm()).filter(one -> one.id() == note.domain());
      if (note.paused() && guest.filter(one -> !one.running()).isPresent()) {
        control.resume(note.domain());
      }
      ThawResult result = ThawResult.NOT_FROZEN;
      if (note.frozen() && guest.isPresent()) {
        write(note.released(false));
        result = thaw(control, note.domain());
      }
      if (result != ThawResult.FAILED) {
        host.delete(path());
      }
      return result;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Reports a failed thaw. The recorded report replaces the note, because it follows a migration.
   *
   * @param report gets the VM, and returns true if the cluster state already has the report
   */
  void reportFailedThaw(Predicate<ResourceId> report) throws IOException, InterruptedException {
    ReentrantLock lock = lock();
    try {
      HoldNote note = read().filter(one -> one.snapshot().isEmpty() && one.frozen()).orElse(null);
      if (note != null && report.test(new ResourceId(note.vm())) && !note.paused()) {
        host.delete(path());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Retries a reported thaw, except during a new snapshot. True if the guest is thawed now. */
  boolean thawReported(ResourceId vm) throws IOException, InterruptedException {
    ReentrantLock lock = lock();
    try {
      if (read().isPresent()) {
        return false;
      }
      GuestControl control = control(/* xen= */ false);
      Optional<ListedGuest> guest = control.find(vm.value()).filter(ListedGuest::running);
      return guest.isPresent() && thaw(control, guest.get().id()) != ThawResult.FAILED;
    } finally {
      lock.unlock();
    }
  }

  private static ThawResult thaw(GuestControl control, int domain) throws InterruptedException {
    try {
      return control.thaw(domain) ? ThawResult.THAWED : ThawResult.NOT_FROZEN;
    } catch (IOException e) {
      // Windows ends a freeze after 10 s, and its agent reports that as an error of the thaw.
      return control.isThawed(domain) ? ThawResult.NOT_FROZEN : ThawResult.FAILED;
    }
  }

  private boolean isOverdue(HoldNote note) {
    return age(note).compareTo(LIMIT) >= 0;
  }

  private Duration age(HoldNote note) {
    return clock.now().since(new MonoTime(note.sinceNanos()));
  }

  private ReentrantLock lock() throws InterruptedException {
    ReentrantLock lock = LOCKS.computeIfAbsent(volume, _ -> new ReentrantLock());
    lock.lockInterruptibly();
    return lock;
  }

  private Optional<HoldNote> read() throws IOException, InterruptedException {
    return host.read(path()).map(text -> Json.read(text, HoldNote.class));
  }

  private void write(HoldNote note) throws IOException, InterruptedException {
    host.write(path(), Json.text(note));
  }

  private String path() {
    return DIRECTORY + "/" + volume + SUFFIX;
  }

  private GuestControl control(boolean xen) {
    return new GuestControl(new StorageTools(host), xen);
  }
}
