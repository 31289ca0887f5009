package ha.agents.drbd;

import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps a managed volume usable after an I/O error on its only up-to-date disk. DRBD detaches that
 * disk and suspends the I/O. Attaching it again repeats the failed request. If the error recurs,
 * the resynchronization is paused, and if it still recurs, the waiting requests fail.
 *
 * <p>{@code on-io-error pass_on} is no alternative in DRBD 8.4. The source of a resynchronization
 * acknowledges a failed write and keeps the old data. In other states, one failed read makes the
 * disk Inconsistent, and all later writes fail.
 */
final class LastCopy {
  /** A process that waits for I/O cannot be stopped, so the suspension must end. */
  private static final Duration MAX_SUSPENSION = Duration.ofMinutes(1);

  /** A disk can retry a bad sector for minutes before it reports the error. */
  private static final Duration SAME_ERROR = Duration.ofMinutes(4);

  /**
   * DRBD logs five errors in this time. After an earlier attach, the next one could go unlogged.
   */
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

  private static final Duration RESYNC_RETRY = Duration.ofMinutes(10);

  /** A problem to report. Its name is the value of {@code fault} in the replica's attribute. */
  enum LastCopyFault {
    NO_DISK("no up-to-date disk is accessible"),
    MISSED_WRITES("the disk failed during a resynchronization, and may lack the last writes"),
    RESYNC_PAUSED(
        "the resynchronization is paused and will be retried; check this node's kernel log for bad"
            + " sectors"),
    REATTACHED("the disk was attached again after an I/O error");

    final String problem;

    LastCopyFault(String problem) {
      this.problem = problem;
    }
  }

  private Optional<MonoTime> suspendedSince = Optional.empty();
  private Optional<MonoTime> pausedSince = Optional.empty();
  private Optional<MonoTime> attachedAt = Optional.empty();
  private boolean wasMissing;

  /** Takes the next step, if any. */
  Optional<LastCopyFault> recover(DiskCommands commands, DrbdStatistics state, boolean outdated)
      throws InterruptedException {
    MonoTime now = commands.call().clock().now();
    suspendedSince = Optional.of(suspendedSince.orElse(now)).filter(_ -> state.waitsOnlyForData());
    pausedSince = Optional.of(pausedSince.orElse(now)).filter(_ -> state.isResyncPausedBy("user"));
    attachedAt = attachedAt.filter(at -> now.before(at.plus(SAME_ERROR)));
    if (suspendedSince.filter(since -> since.plus(MAX_SUSPENSION).before(now)).isPresent()) {
      failWaitingRequests(commands);
    }
    if (state.isPrimary() && state.isDiskless() && !state.isPeerUpToDate()) {
      return Optional.of(outdated ? LastCopyFault.NO_DISK : attach(commands, state, now));
    }
    wasMissing = false;
    if (pausedSince.filter(since -> since.plus(RESYNC_RETRY).before(now)).isPresent()
        && commands.admin(DrbdAction.RESUME_SYNC)) {
      pausedSince = Optional.empty();
    }
    if (pausedSince.isPresent() && state.isResyncing()) {
      return Optional.of(LastCopyFault.RESYNC_PAUSED);
    }
    return attachedAt.map(_ -> LastCopyFault.REATTACHED);
  }

  /** The kernel also refuses a disk of another data generation than the Primary has last used. */
  private LastCopyFault attach(DiskCommands commands, DrbdStatistics state, MonoTime now)
      throws InterruptedException {
    boolean resyncing = state.peerDisk().equals(DrbdState.INCONSISTENT);
    if (!commands.isAheadOfPeer()) {
      // This is no bad sector: the whole disk is missing or stale.
      wasMissing = true;
      attachedAt = Optional.empty();
      if (!resyncing && (!commands.refreshLogicalVolume() || !commands.isAheadOfPeer())) {
        return LastCopyFault.NO_DISK;
      }
    }
    // Even while suspended, DRBD acknowledges a write that has reached only an Inconsistent peer.
    // The log is rate-limited, so it proves nothing after a failure of the whole disk.
    if (resyncing && (wasMissing || !commands.failedOnlyToRead())) {
      failWaitingRequests(commands);
      return LastCopyFault.MISSED_WRITES;
    }
    if (resyncing
        && suspendedSince.filter(since -> now.before(since.plus(LOG_INTERVAL))).isPresent()) {
      return LastCopyFault.NO_DISK;
    }
    if (attachedAt.isPresent()) {
      if (resyncing && state.isConnected() && pausedSince.isEmpty()) {
        commands.admin(DrbdAction.PAUSE_SYNC);
      } else {
        failWaitingRequests(commands);
      }
    }
    if (commands.canAttach() && commands.admin(DrbdAction.ATTACH)) {
      attachedAt = Optional.of(now);
      suspendedSince = Optional.empty();
      wasMissing = false;
    }
    return LastCopyFault.NO_DISK;
  }

  private void failWaitingRequests(DiskCommands commands) throws InterruptedException {
    if (suspendedSince.isPresent() && commands.resume()) {
      suspendedSince = Optional.empty();
    }
  }
}
