package ha.cli.command.inspect;

import ha.api.ConsoleClosed;
import ha.api.ConsoleLink;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleRequest;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hactl console}. */
@Command(
    name = "console",
    description = {
      "Start this node's web console and print a one-time login link.",
      "The browser session gets your permissions. The port closes automatically when the last"
          + " session ends, unless you use --enable."
    })
public final class ConsoleCommand implements Callable<Integer> {
  private final Context context;

  @Option(
      names = "--close",
      description = "Revoke all login links, end all sessions on this node, and close the port.")
  private boolean close;

  @Option(
      names = "--enable",
      description =
          "Keep the console open on all servers, and print their addresses. Users log in with a"
              + " token; see 'hactl token create'.")
  private boolean enable;

  @Option(
      names = "--disable",
      description = "Undo --enable. The console then opens only for a login link.")
  private boolean disable;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason for --enable or --disable, for the history.")
  private String reason = "";

  @Option(
      names = "--certificate",
      description = "Print this node's certificate, with which a client can verify the console.")
  private boolean certificate;

  public ConsoleCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    if (Stream.of(close, enable, disable, certificate).filter(given -> given).count() > 1) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "--certificate, --close, --enable and --disable cannot be combined",
          Fix.advice("use one option at a time"));
    } else if (enable || disable) {
      return new PermanentConsole(context, session).set(new ConsoleSwitch(enable, reason));
    } else if (certificate) {
      var console = session.ask(Endpoints.NODE_CONSOLE, new Queries.OfNode(session.here()));
      String pem =
          console
              .certificate()
              .orElseThrow(() ->
                  new CommandFailure(
                      RequestError.INVALID_ARGUMENT,
                      "the console of " + console.node() + " is closed",
                      Fix.hactl("console", "--enable")));
      context.show(console, page -> pem.lines().map(Line::of).forEach(page::exactly));
    } else if (close) {
      show(session.ask(Endpoints.CLOSE_CONSOLE));
    } else {
      show(session.ask(Endpoints.CONSOLE, new ConsoleRequest(reachedAt())));
    }
    return ExitCode.OK;
  }

  /** SSH_CONNECTION has the client's address and port, followed by the server's (ssh(1)). */
  private Optional<String> reachedAt() {
    return Arrays.stream(context.environment().getOrDefault("SSH_CONNECTION", "").split(" "))
        .skip(2)
        .findFirst()
        .filter(address -> address.matches("[0-9a-fA-F:.]+"));
  }

  private void show(ConsoleLink link) {
    context.show(
        link,
        page -> {
          page.add(
              "Web console of %s, for %s with the role %s. The link can be used once and is valid until %s:"
                  .formatted(
                      link.node(),
                      link.user(),
                      Spelling.of(link.role()),
                      Times.clock(link.expires(), context.zone())));
          page.gap().exactly(Line.of("  " + link.link())).gap();
          if (!link.byAddress().isEmpty()) {
            page.add("If the browser cannot resolve that name, use the address:").gap();
            link.byAddress().forEach(other -> page.exactly(Line.of("  " + other)));
            page.gap();
          }
          page.add("If the browser warns about the certificate, compare its SHA-256 fingerprint:");
          page.exactly(Line.of(Tone.FAINT, "  " + link.fingerprint()));
        });
  }

  private void show(ConsoleClosed closed) {
    if (context.json()) {
      context.printJson(closed);
      return;
    }
    String ended = Phrases.counted(closed.sessions(), "session");
    String port =
        closed.listening()
            ? " stays open, because of 'hactl console --enable' or 'console: always' in had.yaml"
            : " is closed";
    Page page = context.page();
    page.add(Line.GOOD, "the console of " + closed.node() + port + "; " + ended + " ended");
    context.print(page);
  }
}
