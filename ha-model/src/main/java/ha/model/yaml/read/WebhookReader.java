package ha.model.yaml.read;

import ha.model.SecretNames;
import ha.model.definition.AlertDefinition;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.SourcePosition;
import ha.model.definition.WebhookFormat;
import ha.model.definition.WebhookTemplate;
import ha.model.definition.WebhookTemplate.Placeholder;
import ha.model.json.Json;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads the keys of a webhook. Findings never quote a URL, header or template: it may be secret.
 */
record WebhookReader(Fields fields) {
  /** Chat services put a key into the URL. */
  private static final Pattern KEY_IN_URL =
      Pattern.compile("https?://[^/?]*[/?].*[A-Za-z0-9]{20}.*");

  /** The HTTP client sets these headers itself, or silently leaves them out. */
  private static final Pattern RESERVED_HEADER =
      Pattern.compile(
          "(?i)host|connection|content-length|(content-)?transfer-encoding|keep-alive|origin"
              + "|trailer|upgrade|via|(proxy|sec|access-control)-.*");

  private static final Pattern LOGIN_HEADER = Pattern.compile("(?i)authorization|cookie|.*-key");
  private static final int MAX_TEMPLATE_LENGTH = 16_384;
  private static final List<String> PLACEHOLDERS =
      Arrays.stream(Placeholder.values()).map(Spelling::of).toList();

  AlertDefinition.ByWebhook read() {
    AlertDefinition.ByWebhook webhook =
        new AlertDefinition.ByWebhook(
            url(),
            fields.given("webhook-file"),
            fields.given("token-file"),
            fields.given("ca-file"),
            fields.givenWord("format", WebhookFormat.class),
            fields.given("template").map(WebhookTemplate::new),
            headers());
    webhook.template().ifPresent(template -> checkTemplate(template, webhook));
    if (webhook.placesToken() && webhook.tokenFile().isEmpty()) {
      fields.error(
          FindingCode.CONFIG_MISSING_KEY,
          fields.owner() + " needs a token, but has no 'token-file'",
          "the key 'token-file' if the webhook uses 'format: pagerduty' or the placeholder"
              + " {{token}}",
          "write the token or integration key into a file, and add 'token-file: secrets/NAME'");
    }
    return webhook;
  }

  private Optional<String> url() {
    Optional<String> url = fields.given("webhook");
    if (url.isPresent()) {
      SourcePosition position = fields.take("webhook").orElseThrow().position();
      if (!AlertDefinition.ByWebhook.isUrl(url.get())) {
        fields.context.findings.error(
            FindingCode.CONFIG_INVALID_VALUE,
            position,
            "the value of 'webhook' is not an HTTP URL, or it contains a user name or password",
            "http:// or https://, a host, and an optional port and path",
            "use a URL such as "
                + DefinitionKeys.of("webhook").get("webhook").example()
                + ", and put any token in the file that is set in 'token-file'");
      } else if (KEY_IN_URL.matcher(url.get()).matches()) {
        fields.context.findings.warning(
            FindingCode.CONFIG_CONTAINS_SECRET,
            position,
            "the URL seems to contain a secret, and anyone who can read the configuration"
                + " can see it",
            "the path of a file that contains the URL and that only root can read",
            "put the URL in a file, and set 'webhook-file: secrets/NAME'");
      }
    }
    return url;
  }

  private void checkTemplate(WebhookTemplate template, AlertDefinition.ByWebhook webhook) {
    Optional<String> unknown =
        template.names().stream().filter(name -> !PLACEHOLDERS.contains(name)).findFirst();
    if (fields.has("format")) {
      fields.refuse(
          FindingCode.CONFIG_CONFLICTING_KEYS,
          "template",
          fields.owner() + " has both 'format' and 'template'",
          "only one of them",
          "remove one");
    } else if (template.text().isBlank() || template.text().length() > MAX_TEMPLATE_LENGTH) {
      fields.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "template",
          "the template is empty or too long",
          "1 to " + MAX_TEMPLATE_LENGTH + " characters",
          "write the request body, such as '{\"message\": \"{{text}}\"}'");
    } else if (unknown.isPresent()) {
      fields.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "template",
          "the template has the unknown placeholder {{" + unknown.get() + "}}",
          "one of " + String.join(", ", PLACEHOLDERS),
          Spelling.meant(unknown.get(), PLACEHOLDERS, "remove it"));
    } else if (webhook.contentType().contains("json") && !isJson(template.fill(_ -> "x"))) {
      fields.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "template",
          "the template is not valid JSON",
          "JSON with each placeholder inside double quotes",
          "correct the template, or set another content type, such as 'headers: {Content-Type:"
              + " text/plain}'");
    }
  }

  private static boolean isJson(String text) {
    try {
      var _ = Json.read(text, Object.class);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private SortedMap<String, String> headers() {
    SortedMap<String, String> headers = new TreeMap<>();
    Optional<List<Yaml.Entry>> entries = fields.mapping("headers").map(Yaml::entries);
    if (entries.filter(List::isEmpty).isPresent()) {
      fields.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "headers",
          "headers is empty",
          "at least one header",
          "remove it");
    }
    for (Yaml.Entry entry : entries.orElse(List.of())) {
      fields
          .context
          .text(entry.value(), entry.key())
          .ifPresent(value -> {
            checkHeader(entry, new WebhookTemplate(value));
            headers.put(entry.key(), value);
          });
    }
    return headers;
  }

  private void checkHeader(Yaml.Entry entry, WebhookTemplate value) {
    String name = entry.key();
    boolean secret = LOGIN_HEADER.matcher(name).matches() || SecretNames.isSecret(name);
    if (!name.matches("[\\w-]+") || RESERVED_HEADER.matcher(name).matches()) {
      fields.context.findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          entry.position(),
          "the header '" + name + "' cannot be set",
          "a name that consists of letters, digits, '_' and '-' and is not a reserved header such"
              + " as Host or Connection",
          "correct or remove it");
    } else if (!value.text().matches("[ -~]*")
        || !List.of(Spelling.of(Placeholder.TOKEN)).containsAll(value.names())) {
      fields.context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          entry.position(),
          "the header '" + name + "' has an invalid value",
          "one line of ASCII text, with no placeholder other than {{token}}",
          "correct it");
    } else if (secret && !value.uses(Placeholder.TOKEN)) {
      fields.context.findings.error(
          FindingCode.CONFIG_CONTAINS_SECRET,
          entry.position(),
          "the header '"
              + name
              + "' contains a secret, and anyone who can read the configuration can see it",
          "{{token}} instead of the secret",
          "write the secret into a file, and add 'token-file: secrets/NAME'");
    }
  }
}
