package ha.cli.command.support;

import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.model.message.Fix;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Option of the commands whose orders can end by themselves. */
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
   * When the order ends, if that was said.
   *
   * @throws CommandFailure if that is past: the order would end before anything came of it
   */
  public Optional<Instant> moment(Context context) {
    if (text == null) {
      return Optional.empty();
    }

    Instant end = TimeArguments.ahead(text, context);
    if (!end.isAfter(context.now())) {
      throw new CommandFailure(
          Kind.USAGE,
          RequestError.INVALID_TIME,
          "'" + text + "' is in the past",
          Fix.advice("give a later time, or a duration such as 2h"));
    }
    return Optional.of(end);
  }
}
