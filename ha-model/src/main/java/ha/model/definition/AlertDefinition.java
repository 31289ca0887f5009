package ha.model.definition;

import ha.model.FixedMap;
import ha.model.SecretNames;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * An alert recipient.
 *
 * @param kinds the alert kinds that it receives, sorted
 * @param attributes the attributes whose changes it receives; empty for all
 * @param after how long a problem must last to be reported, or be absent to be resolved
 * @param timeout the timeout of one delivery attempt
 * @param giveUp the age at which an undelivered alert is dropped
 */
public record AlertDefinition(
    Channel channel,
    List<AlertKind> kinds,
    List<String> attributes,
    Duration after,
    Duration timeout,
    Duration giveUp) {

  public AlertDefinition {
    kinds = kinds.stream().distinct().sorted().toList();
    attributes = List.copyOf(attributes);
  }

  /** False for an agent with the default kinds. */
  public boolean receivesProblems() {
    return kinds.contains(AlertKind.ERROR) || kinds.contains(AlertKind.WARNING);
  }

  /** The delivery method. Paths of secrets may be relative to the directory of {@code had.yaml}. */
  public sealed interface Channel {
    /** The files that it reads: secrets and certificates. */
    default List<String> files() {
      return switch (this) {
        case ByAgent agent ->
            agent.parameters().entrySet().stream()
                .filter(parameter -> SecretNames.heldByFile(parameter.getKey()).isPresent())
                .map(Map.Entry::getValue)
                .toList();
        case ByWebhook hook ->
            Stream.of(hook.urlFile(), hook.tokenFile(), hook.caFile())
                .flatMap(Optional::stream)
                .toList();
        case ByMail _ -> List.of();
        case BySmtp mail ->
            Stream.of(mail.passwordFile(), mail.caFile()).flatMap(Optional::stream).toList();
      };
    }

    /** The default alert kinds. */
    default List<AlertKind> usualKinds() {
      return this instanceof ByAgent
          ? List.of(AlertKind.NODE, AlertKind.FENCING, AlertKind.RESOURCE)
          : List.of(
              AlertKind.ERROR,
              AlertKind.WARNING,
              AlertKind.NODE,
              AlertKind.FENCING,
              AlertKind.FAILURE);
    }
  }

  /**
   * A program written for Pacemaker's alerts.
   *
   * @param parameters additional environment variables
   * @param timestampFormat a date(1) format
   */
  public record ByAgent(
      String program,
      Optional<String> recipient,
      SortedMap<String, String> parameters,
      String timestampFormat,
      String user)
      implements Channel {
    public ByAgent {
      parameters = FixedMap.copyOf(parameters);
    }

    /** Whether this is a valid parameter name. */
    public static boolean isVariable(String name) {
      return name.matches("(?!CRM_alert_)[A-Za-z_][\\w-]*");
    }
  }

  /**
   * An HTTP request to a URL. A secret URL is read from a file.
   *
   * @param format absent unless the configuration names it
   * @param template the request body, in place of a format
   * @param headers additional headers; each value is a template that may use the token
   */
  public record ByWebhook(
      Optional<String> url,
      Optional<String> urlFile,
      Optional<String> tokenFile,
      Optional<String> caFile,
      Optional<WebhookFormat> format,
      Optional<WebhookTemplate> template,
      SortedMap<String, String> headers)
      implements Channel {
    public ByWebhook {
      headers = FixedMap.copyOf(headers);
    }

    /** True if it sets a format, a template or headers. */
    public boolean isCustomized() {
      return format.isPresent() || template.isPresent() || !headers.isEmpty();
    }

    /** True if the format, the template or a header determines where the token goes. */
    public boolean placesToken() {
      return format.equals(Optional.of(WebhookFormat.PAGERDUTY))
          || Stream.concat(template.stream(), headers.values().stream().map(WebhookTemplate::new))
              .anyMatch(text -> text.uses(WebhookTemplate.Placeholder.TOKEN));
    }

    /** The content type of the template, in lower case. */
    public String contentType() {
      return headers.entrySet().stream()
          .filter(header -> header.getKey().equalsIgnoreCase("Content-Type"))
          .map(header -> header.getValue().toLowerCase(Locale.ROOT))
          .findFirst()
          .orElse("application/json");
    }

    /** Whether the text is an HTTP or HTTPS URL without credentials. */
    public static boolean isUrl(String text) {
      return text.matches(
          "https?://([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?([/?][\\w.~:/?@!$&'()*+,;=%-]*)?");
    }
  }

  /** Mail that is sent through a sendmail(8)-compatible program. */
  public record ByMail(List<String> to, Optional<String> from, String sendmail, String user)
      implements Channel {
    public ByMail {
      to = List.copyOf(to);
    }
  }

  /** Mail that is sent to an SMTP server. A login has both a user and a password file. */
  public record BySmtp(
      List<String> to,
      Optional<String> from,
      MailServer server,
      Optional<String> user,
      Optional<String> passwordFile,
      Optional<String> caFile)
      implements Channel {
    public BySmtp {
      to = List.copyOf(to);
    }

    /** The sender address. Most providers accept only the address of the account. */
    public String sender() {
      return from.or(() -> user.filter(BySmtp::isAddress)).orElseGet(to::getFirst);
    }

    /** Whether the text is an email address with a domain. */
    public static boolean isAddress(String text) {
      return text.matches("\\w[\\w.+=%'-]*@[A-Za-z0-9.-]+");
    }
  }
}
