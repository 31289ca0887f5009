package ha.setup;

import ha.agents.Tools;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import java.time.Duration;
import java.util.Optional;

/** Enables {@code had.service} without starting it. */
public final class StartAtBoot {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private StartAtBoot() {}

  /** Returns the reason if the unit could not be enabled. */
  public static Optional<String> enable() {
    return enable(CommandRunner.system(CommandJournal.none()));
  }

  static Optional<String> enable(Commands commands) {
    try {
      CommandOutcome outcome =
          commands.run(
              Tools.command("systemctl", "enable", "had"), MonoClock.SYSTEM.now().plus(TIMEOUT));
      return switch (outcome) {
        case CommandOutcome.Exited exited when exited.code() == 0 -> Optional.empty();
        case CommandOutcome.NotStarted(String reason) -> Optional.of(reason);
        case CommandOutcome failed ->
            Optional.of("the command 'systemctl enable had' failed" + Tools.said(failed.output()));
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }
}
