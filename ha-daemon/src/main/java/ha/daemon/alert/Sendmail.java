package ha.daemon.alert;

import ha.api.AlertMessage;
import ha.model.definition.AlertDefinition;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Passes a mail (RFC 5322) to the host's sendmail program. */
record Sendmail(AlertDefinition.ByMail mail, UserPrograms programs) implements Transport {
  /** Code points of a subject in one encoded word, which may have 75 characters (RFC 2047). */
  private static final Pattern WORD = Pattern.compile(".{1,11}");

  @Override
  public String where() {
    return "mail to " + String.join(", ", mail.to());
  }

  @Override
  public Receipt deliver(AlertMessage message, Duration timeout)
      throws DeliveryException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "/bin/sh",
                "-c",
                "printf %s \"$HA_MAIL\" | (unset HA_MAIL; exec \"$0\" \"$@\")",
                mail.sendmail(),
                "-i"));
    mail.from().ifPresent(from -> arguments.addAll(List.of("-f", from)));
    arguments.addAll(mail.to());
    programs.run(
        mail.sendmail(), arguments, new TreeMap<>(Map.of("HA_MAIL", text(message))), timeout);
    // The check comes second, so that a wrong result cannot suppress an alert.
    return routingFailure()
        .map(Receipt::incomplete)
        .orElse(
            Receipt.of(
                "handed to %s, which does not confirm the delivery; check that the mail arrives"
                    .formatted(mail.sendmail())));
  }

  @Override
  public void verify(Duration timeout) throws DeliveryException, InterruptedException {
    Path program = Path.of(mail.sendmail());
    Optional<String> failure =
        program.isAbsolute() && !Files.isExecutable(program)
            ? Optional.of(program + " is missing; install a mailer, or run hactl alerts setup")
            : routingFailure();
    if (failure.isPresent()) {
      throw DeliveryException.unreached(failure.get());
    }
  }

  private Optional<String> routingFailure() throws DeliveryException, InterruptedException {
    return new MailerRoutes(mail, programs)
        .failure()
        .map(why -> why + "; configure a relay in it, or run hactl alerts setup");
  }

  private String text(AlertMessage message) {
    return mail.from().map(from -> "From: " + from + "\n").orElse("")
        + """
        To: %s
        Subject: %s
        Auto-Submitted: auto-generated
        MIME-Version: 1.0
        Content-Type: text/plain; charset=UTF-8
        Content-Transfer-Encoding: 8bit

        %s
        """
            .formatted(String.join(",\n ", mail.to()), encoded(message.subject()), message.text());
  }

  private static String encoded(String subject) {
    return subject.matches("[ -~]*")
        ? subject
        : WORD.matcher(subject)
            .results()
            .map(word -> word.group().getBytes(StandardCharsets.UTF_8))
            .map(bytes -> "=?UTF-8?B?" + Base64.getEncoder().encodeToString(bytes) + "?=")
            .collect(Collectors.joining("\n "));
  }
}
