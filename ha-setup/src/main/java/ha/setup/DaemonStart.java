package ha.setup;

import ha.agents.Tools;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.time.InstantSource;

/** Enables and starts the daemon's systemd unit. */
record DaemonStart(Commands commands, InstantSource clock) {
  /** Longer than the unit's start timeout of two minutes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(150);

  /**
   * Returns when the daemon is running.
   *
   * @throws SetupFailure with the daemon's last log line, because systemctl does not know the cause
   */
  void run() throws SetupFailure {
    String since = "--since=@" + clock.instant().getEpochSecond();
    CommandOutcome started = run("systemctl", "enable", "--now", "had");
    if (started instanceof CommandOutcome.NotStarted(String reason)) {
      throw new SetupFailure(
          SetupCode.DAEMON_DID_NOT_START,
          "systemd cannot start the daemon: " + reason,
          "start the daemon manually by running 'had'");
    }
    if (!(started instanceof CommandOutcome.Exited exited) || exited.code() != 0) {
      // Match only the unit's processes. The option -u would include systemd's own messages.
      String own =
          run("journalctl", "_SYSTEMD_UNIT=had.service", since, "-n", "1", "-o", "cat", "-q")
              .output();
      // Otherwise systemd would keep retrying, and start the daemon during the next attempt.
      run("systemctl", "disable", "--now", "had");
      String cause = own.isBlank() ? started.output() : own;
      throw new SetupFailure(
          SetupCode.DAEMON_DID_NOT_START,
          "the daemon does not start" + Tools.said(cause),
          "journalctl -u had -n 20");
    }
  }

  private CommandOutcome run(String program, String... words) throws SetupFailure {
    try {
      return commands.run(Tools.command(program, words), MonoClock.SYSTEM.now().plus(TIMEOUT));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SetupFailure(SetupCode.DAEMON_DID_NOT_START, "interrupted", "");
    }
  }
}
