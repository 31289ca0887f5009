package ha.agents.drbd;

import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/** Detects pending I/O of one replica that makes no progress. DRBD's states do not show that. */
final class StallDetector {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  enum Stall {
    DISK("disk", "the local disk hangs: its pending I/O makes no progress"),
    PEER("peer", "I/O hangs while it waits for the peer's disk or the replication link"),
    /** DRBD 8.4 never completes a flush that was on the disk when it suspended the I/O. */
    LOST_REQUEST("disk", "a request hangs inside DRBD; reboot this node if that persists");

    final String word;
    final String problem;

    Stall(String place, String problem) {
      this.word = " stalled=" + place;
      this.problem = problem;
    }
  }

  private record PendingIo(Stall place, long progress) {}

  private Optional<PendingIo> pending = Optional.empty();
  private Optional<MonoTime> since = Optional.empty();
  private boolean overdue;

  void sample(DrbdStatistics statistics, MonoTime now) {
    Optional<PendingIo> current = pending(statistics);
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

  private static Optional<PendingIo> pending(DrbdStatistics statistics) {
    DrbdStatistics.IoCounters io = statistics.io();
    if (io.diskPending() > 0) {
      return Optional.of(new PendingIo(Stall.DISK, io.diskProgress()));
    }
    if (io.userPending() == 0 || statistics.isSuspended()) {
      return Optional.empty();
    }
    return Optional.of(
        io.peerPending() > 0
            ? new PendingIo(Stall.PEER, io.peerProgress())
            : new PendingIo(Stall.LOST_REQUEST, io.diskProgress() + io.peerProgress()));
  }
}
