package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.MonoTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs umount(8) on one directory. For a network file system, each attempt has its own timeout,
 * because an unreachable server blocks it indefinitely.
 */
record Umount(AgentCall call, Path directory) {
  private static final int BUSY_EXIT = 32;

  /** The operation's timeout is divided by this to get the timeout of one network attempt. */
  private static final int TRY_SHARE = 6;

  private static final Duration LONGEST_TRY = Duration.ofSeconds(10);

  /** Options that avoid accessing the directory and notifying the server. */
  private static final List<String> BLINDLY = List.of("--no-canonicalize", "--internal-only");

  /** A normal unmount. */
  UmountResult plainly() throws InterruptedException {
    return run(List.of(), call.deadline(), false);
  }

  /** A normal unmount, limited to the timeout of one attempt. */
  UmountResult overNetwork() throws InterruptedException {
    return run(List.of(), endOfTry(), true);
  }

  /** Aborts pending requests. Data that has not reached the server is lost. */
  UmountResult byForce() throws InterruptedException {
    List<String> options = new ArrayList<>(BLINDLY);
    options.add("--force");
    return run(options, endOfTry(), true);
  }

  /** A lazy unmount. The kernel releases the file system when it is no longer in use. */
  UmountResult outOfSight() throws InterruptedException {
    List<String> options = new ArrayList<>(BLINDLY);
    options.addAll(List.of("--force", "--lazy"));
    return run(options, endOfTry(), true);
  }

  private MonoTime endOfTry() {
    return call.clock().now().plus(call.share(TRY_SHARE, LONGEST_TRY)).min(call.deadline());
  }

  /**
   * Makes one attempt.
   *
   * @param oneOfMany whether another method can be tried if this one fails
   */
  private UmountResult run(List<String> options, MonoTime until, boolean oneOfMany)
      throws InterruptedException {
    List<String> words = new ArrayList<>(options);
    words.addAll(List.of("--", directory.toString()));
    Command command = Tools.command("umount", words.toArray(String[]::new));
    CommandOutcome outcome = call.commands().run(command, until);
    if (outcome instanceof CommandOutcome.Expired && oneOfMany) {
      return new UmountResult.Busy(
          "umount is blocked, probably because the server is not responding");
    }
    if (!(outcome instanceof CommandOutcome.Exited exited)) {
      return new UmountResult.Failed(Tools.unfinished(call, command, outcome));
    }
    boolean busy = exited.code() == BUSY_EXIT && exited.output().contains("busy");
    boolean gone = exited.code() == BUSY_EXIT && exited.output().contains("not mounted");
    return exited.code() == 0 || gone
        ? new UmountResult.Done()
        : busy
            ? new UmountResult.Busy("")
            : new UmountResult.Failed(Tools.result(call, command, exited));
  }
}
