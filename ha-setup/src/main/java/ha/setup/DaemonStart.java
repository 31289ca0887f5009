package ha.setup;

import ha.agents.Tools;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.time.InstantSource;

/** Has systemd start the daemon, now and at each boot. */
record DaemonStart(Commands commands, InstantSource clock) {
  /** The unit gives the daemon two minutes. */
  private static final Duration PATIENCE = Duration.ofSeconds(150);

  /**
   * Returns once it runs.
   *
   * @throws SetupFailure with the daemon's own last words; systemctl knows only that it ended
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
      // By the process, for what systemd says about the unit is in the unit's log, too.
      String own =
          run("journalctl", "_SYSTEMD_UNIT=had.service", since, "-n", "1", "-o", "cat", "-q")
              .output();
      // Systemd would try on, and have it start in the middle of the next attempt.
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
      return commands.run(Tools.command(program, words), MonoClock.SYSTEM.now().plus(PATIENCE));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SetupFailure(SetupCode.DAEMON_DID_NOT_START, "interrupted", "");
    }
  }
}
