package ha.agents.drbd;

import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import ha.model.ledger.StalledDisks;
import java.time.Duration;
import java.util.Optional;

/** Detects pending I/O of one replica that makes no progress. DRBD's states do not show that. */
final class StallDetector {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  enum Stall {
    DISK(StalledDisks.WORD, "the local disk hangs: its pending I/O makes no progress"),
    PEER(" stalled=peer", "I/O hangs while it waits for the peer's disk or the replication link"),
    /** DRBD 8.4 never completes a flush that was on the disk when it suspended the I/O. */
    LOST_REQUEST(
        StalledDisks.WORD, "a request hangs inside DRBD; reboot this node if that persists");

    final String word;
    final String problem;

    Stall(String word, String problem) {
      this.word = word;
      this.problem = problem;
    }

    boolean isLocal() {
      return this != PEER;
    }
  }

  private record PendingIo(Stall place, long progress) {}

  private Optional<PendingIo> pending = Optional.empty();
  private Optional<MonoTime> since = Optional.empty();
  private boolean overdue;

  /** True if the volume has had requests in every sample since its I/O was suspended. */
  private boolean mayHaveLostRequest;

  void sample(DrbdStatistics statistics, MonoTime now) {
    sample(statistics.io(), statistics.isSuspended(), now);
  }

  void sample(DrbdStatistics.IoCounters io, boolean suspended, MonoTime now) {
    mayHaveLostRequest = io.userPending() > 0 && (mayHaveLostRequest || suspended);
    if (mayHaveLostRequest && stall().equals(Optional.of(Stall.LOST_REQUEST))) {
      return; // The requests of other VMs on this volume do not complete the lost one.
    }
    Optional<PendingIo> current = pending(io, suspended);
    if (!current.equals(pending)) {
      pending = current;
      since = Optional.of(now);
    }
    overdue = since.filter(start -> start.plus(LIMIT).before(now)).isPresent();
  }

  /** The stall at the last sample. */
  Optional<Stall> stall() {
    return pending.filter(_ -> overdue).map(PendingIo::place);
  }

  private Optional<PendingIo> pending(DrbdStatistics.IoCounters io, boolean suspended) {
    if (io.diskPending() > 0) {
      return Optional.of(new PendingIo(Stall.DISK, io.diskProgress()));
    }
    if (io.userPending() == 0 || suspended) {
      return Optional.empty();
    }
    if (io.peerPending() > 0) {
      return Optional.of(new PendingIo(Stall.PEER, io.peerProgress()));
    }
    // On a cluster file system, the heartbeat and other VMs advance the counters meanwhile.
    long progress = mayHaveLostRequest ? 0 : io.diskProgress() + io.peerProgress();
    return Optional.of(new PendingIo(Stall.LOST_REQUEST, progress));
  }
}
