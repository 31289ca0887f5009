package ha.cli.command.support;

import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.model.message.Fix;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --until} option, for overrides that can expire. */
public final class UntilOption {
  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "End this override automatically after a duration or at a given time, such as 2h, 14:00,"
              + " 2026-01-31T14:00.")
  private @Nullable String text;

  public boolean isGiven() {
    return text != null;
  }

  /**
   * The expiration time, if one was given.
   *
   * @throws CommandFailure if it is in the past, so the override would have no effect
   */
  public Optional<Instant> moment(Context context) {
    if (text == null) {
      return Optional.empty();
    }

    Instant end = TimeArguments.ahead(text, context);
    if (!end.isAfter(context.now())) {
      throw new CommandFailure(
          RequestError.INVALID_TIME,
          "'" + text + "' is in the past",
          Fix.advice("give a later time, or a duration such as 2h"));
    }
    return Optional.of(end);
  }
}
