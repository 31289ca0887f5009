package ha.cli.command.support;

import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options of every command that makes a change. Built without annotations for speed. */
public final class RequestOptions {
  private final OptionSpec yes =
      OptionSpec.builder("-y", "--yes")
          .type(boolean.class)
          .initialValue(false)
          .description("Do not ask for confirmation.")
          .build();
  private final OptionSpec reason =
      OptionSpec.builder("--reason")
          .type(String.class)
          .initialValue("")
          .paramLabel("TEXT")
          .description("Reason for the change, recorded in the history.")
          .build();
  private final OptionSpec noWait =
      OptionSpec.builder("--no-wait")
          .type(boolean.class)
          .initialValue(false)
          .description("Return as soon as the request is accepted.")
          .build();
  private final OptionSpec timeout =
      OptionSpec.builder("--timeout")
          .type(Duration.class)
          .initialValue(Duration.ofMinutes(2))
          .paramLabel("TIME")
          .description(
              "Maximum time to wait for the result (default: 2min, and longer while a live"
                  + " migration advances).")
          .build();

  @Mixin
  private final CommandSpec all =
      CommandSpec.create().addOption(yes).addOption(reason).addOption(noWait).addOption(timeout);

  /** For a command without annotations. The others use this class as a {@link Mixin}. */
  public void addTo(CommandSpec command) {
    all.options().forEach(command::addOption);
  }

  public boolean yes() {
    return value(yes, Boolean.class);
  }

  public String reason() {
    return value(reason, String.class);
  }

  public boolean waits() {
    return !value(noWait, Boolean.class);
  }

  public Duration timeout() {
    return value(timeout, Duration.class);
  }

  /** Falls back to the default, because picocli does not set options that a command lacks. */
  public boolean hasOwnTimeout() {
    return !timeout.originalStringValues().isEmpty();
  }

  private static <T> T value(OptionSpec option, Class<T> type) {
    Object given = option.getValue();
    return type.cast(given == null ? option.initialValue() : given);
  }
}
