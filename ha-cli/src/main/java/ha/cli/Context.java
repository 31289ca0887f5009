package ha.cli;

import ha.api.ApiSocket;
import ha.api.RequestError;
import ha.cli.text.Page;
import ha.cli.text.Style;
import ha.model.Durations;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The streams, environment, terminal and global options of a command. */
public record Context(
    InputStream in,
    PrintStream out,
    PrintStream err,
    Map<String, String> environment,
    Surroundings surroundings,
    GlobalOptions options) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Added to {@link #TIMEOUT}, this matches the daemon's own time limit for a request. */
  private static final Duration PLANNING = Duration.ofSeconds(50);

  public Context {
    environment = Map.copyOf(environment);
  }

  public Instant now() {
    return surroundings.clock().instant();
  }

  /** The time zone for input and output. The first call is slow. */
  public ZoneId zone() {
    return surroundings.zone().get();
  }

  /** Where the daemon listens. */
  public Path socket() {
    return ApiSocket.locate(Optional.ofNullable(options.socket()), environment);
  }

  /**
   * The response timeout: {@code $HACTL_ANSWER}, or 10 s by default.
   *
   * @throws CommandFailure if the variable is not a duration
   */
  public Duration requestTimeout() {
    String given = environment.getOrDefault("HACTL_ANSWER", "");
    if (given.isEmpty()) {
      return TIMEOUT;
    }
    return Durations.read(given)
        .filter(Duration::isPositive)
        .orElseThrow(() ->
            new CommandFailure(
                RequestError.INVALID_ARGUMENT,
                "HACTL_ANSWER is '" + given + "', which is not a duration",
                Fix.advice("use a value such as 30s, or unset the variable")));
  }

  /** Extra time for planning thousands of resources. Zero if the user has set the timeout. */
  public Duration grace() {
    return environment.getOrDefault("HACTL_ANSWER", "").isEmpty() ? PLANNING : Duration.ZERO;
  }

  /** Whether answers are to be printed as JSON. */
  public boolean json() {
    return options.output() == GlobalOptions.Output.JSON;
  }

  /** Whether answers are to be printed with more columns. */
  public boolean wide() {
    return options.output() == GlobalOptions.Output.WIDE;
  }

  /** The file that {@code --output} names, for commands that write one. */
  public Optional<Path> outputFile() {
    return options.format().isPresent()
        ? Optional.empty()
        : Optional.of(Path.of(options.written()));
  }

  /** An empty page as wide as the terminal. */
  public Page page() {
    return new Page(
        Style.of(environment, surroundings.outputIsTerminal()),
        Math.max(40, surroundings.width().getAsInt()));
  }

  /** Prints a page. */
  public void print(Page page) {
    String text = page.text();
    out.print(text);
    out.flush();
    mentionManual(text);
  }

  /** Prints the manual's location to standard error, if {@code text} refers to the manual. */
  public void mentionManual(String text) {
    ManualLocation.note(text).ifPresent(err::println);
  }

  /** Prints a record as JSON over several lines. */
  public void printJson(Object value) {
    out.println(Json.pretty(value));
    out.flush();
  }

  /** Prints an answer in the form that was asked for: as JSON, or as {@code text} writes it. */
  public void show(Object answer, Consumer<Page> text) {
    if (json()) {
      printJson(answer);
    } else {
      Page page = page();
      text.accept(page);
      print(page);
    }
  }

  /** Asks a question on the terminal and waits for a line; empty at the end of the input. */
  public String ask(String question) {
    out.print(question);
    out.flush();
    try {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
        line.write(next);
      }
      return line.toString(StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
