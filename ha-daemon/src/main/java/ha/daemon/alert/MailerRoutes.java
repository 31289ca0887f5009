package ha.daemon.alert;

import ha.agents.Tools;
import ha.agents.command.CommandOutcome;
import ha.model.definition.AlertDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Asks the local mailer whether it can route the addresses, because it also accepts mail that it
 * will bounce.
 *
 * <p>No option works for all mailers. For {@code -bv}, Postfix mails a report and exits with 0, and
 * dma ignores the option and sends a mail. dma and nullmailer have no check. msmtp needs none,
 * because it has no queue and exits with the result of its SMTP server.
 */
record MailerRoutes(AlertDefinition.ByMail mail, UserPrograms programs) {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /** Exim's exit code for an address that has failed permanently. */
  private static final int UNDELIVERABLE = 2;

  /** The settings with which Postfix can route a remote address without its default transport. */
  private static final List<String> POSTFIX_ROUTES =
      List.of(
          "canonical_maps",
          "recipient_canonical_maps",
          "relay_domains",
          "sender_dependent_default_transport_maps",
          "transport_maps",
          "virtual_alias_maps",
          "virtual_mailbox_domains");

  /** Why an address cannot be routed. Empty if all can, or if that is unknown. */
  Optional<String> failure() throws DeliveryException, InterruptedException {
    Path program;
    try {
      program = Path.of(mail.sendmail()).toRealPath();
    } catch (IOException e) {
      return Optional.empty();
    }
    Path postconf = program.resolveSibling("postconf");
    String name = String.valueOf(program.getFileName());
    if (name.startsWith("exim")) {
      return exim();
    }
    return name.matches("sendmail(\\.postfix)?") && Files.isExecutable(postconf)
        ? postfix(postconf.toString())
        : Optional.empty();
  }

  private Optional<String> exim() throws DeliveryException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(mail.sendmail(), "-bt"));
    mail.from().ifPresent(from -> command.addAll(List.of("-f", from)));
    command.addAll(mail.to());
    if (run(command) instanceof CommandOutcome.Exited e && e.code() == UNDELIVERABLE) {
      String line =
          e.output().lines().filter(l -> l.contains("undeliverable")).findFirst().orElse("");
      return Optional.of("Exim cannot route the mail" + Tools.said(line));
    }
    return Optional.empty();
  }

  /** Detects Debian's choice "Local only", which sets {@code default_transport = error}. */
  private Optional<String> postfix(String postconf) throws DeliveryException, InterruptedException {
    List<String> command =
        Stream.concat(
                Stream.of(postconf, "-xh", "default_transport", "mydestination"),
                POSTFIX_ROUTES.stream())
            .toList();
    if (!(run(command) instanceof CommandOutcome.Exited e) || e.code() != 0) {
      return Optional.empty();
    }
    List<String> values =
        e.output()
            .toLowerCase(Locale.ROOT)
            .replaceAll("(?m)^\\S+: warning: .*\n", "")
            .strip()
            .lines()
            .toList();
    // A third line is another route, and a colon or slash is a table of local domains.
    if (values.size() != 2
        || !values.getFirst().matches("error(:.*)?")
        || values.getLast().matches(".*[:/].*")) {
      return Optional.empty();
    }
    List<String> local = List.of(values.getLast().split("[,\\s]+"));
    return mail.to().stream()
        .filter(to -> to.contains("@"))
        .filter(to -> !local.contains(to.substring(to.indexOf('@') + 1).toLowerCase(Locale.ROOT)))
        .findFirst()
        .map(to -> "Postfix cannot route the mail to " + to + ": it delivers only local mail");
  }

  private CommandOutcome run(List<String> command) throws DeliveryException, InterruptedException {
    return programs.outcome(command, new TreeMap<>(), TIMEOUT);
  }
}
