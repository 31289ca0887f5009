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
 * Runs umount(8) on one directory. Of a network file system each try has a time of its own: a
 * server that is gone is waited for without end.
 */
record Umount(AgentCall call, Path directory) {
  private static final int BUSY_EXIT = 32;

  /** Of the whole time, what one try over the network may take. */
  private static final int TRY_SHARE = 6;

  private static final Duration LONGEST_TRY = Duration.ofSeconds(10);

  /** Neither looks at the directory nor asks the server to take note. */
  private static final List<String> BLINDLY = List.of("--no-canonicalize", "--internal-only");

  /** As usual. */
  UmountResult plainly() throws InterruptedException {
    return run(List.of(), call.deadline(), false);
  }

  /** As usual, for one try's time. */
  UmountResult overNetwork() throws InterruptedException {
    return run(List.of(), endOfTry(), true);
  }

  /** Ends what waits for the server; what was not written there yet is lost. */
  UmountResult byForce() throws InterruptedException {
    List<String> options = new ArrayList<>(BLINDLY);
    options.add("--force");
    return run(options, endOfTry(), true);
  }

  /** Takes it out of sight; the kernel lets go of it when nobody uses it any more. */
  UmountResult outOfSight() throws InterruptedException {
    List<String> options = new ArrayList<>(BLINDLY);
    options.addAll(List.of("--force", "--lazy"));
    return run(options, endOfTry(), true);
  }

  private MonoTime endOfTry() {
    return call.clock().now().plus(call.share(TRY_SHARE, LONGEST_TRY)).min(call.deadline());
  }

  /**
   * One try.
   *
   * @param oneOfMany whether another way may lead on where this one does not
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
