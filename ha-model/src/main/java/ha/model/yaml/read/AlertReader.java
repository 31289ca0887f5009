package ha.model.yaml.read;

import ha.model.Durations;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.MailServer;
import ha.model.definition.MailServer.MailTls;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads {@code alerts:}. */
record AlertReader(ReadContext context) {
  private static final Keys ANY = DefinitionKeys.of("alert");
  private static final Keys AGENT = DefinitionKeys.of("alert agent");
  private static final Keys WEBHOOK = DefinitionKeys.of("webhook");
  private static final Keys MAIL = DefinitionKeys.of("mail");
  private static final Keys SMTP = DefinitionKeys.of("smtp");
  private static final Keys SENDMAIL = DefinitionKeys.of("sendmail");
  private static final Keys RUN = DefinitionKeys.of("alert program");
  private static final Keys ALL =
      WEBHOOK.and(MAIL).and(SMTP).and(SENDMAIL).and(AGENT).and(RUN).and(ANY);
  private static final List<String> CHANNELS = List.of("webhook", "webhook-file", "mail", "agent");
  private static final Kind KINDS =
      new Kind.Word(Arrays.stream(AlertKind.values()).map(Spelling::of).toList());

  private static final Pattern ADDRESS = Pattern.compile("\\w[\\w.+=%'-]*(@[A-Za-z0-9.-]+)?");
  private static final Pattern USER = Pattern.compile("\\w[\\w.@-]*");
  private static final Pattern LOGIN = Pattern.compile("\\P{Cc}{1,255}");
  private static final Pattern PROGRAM = Pattern.compile("/.*[^/]");

  SortedMap<String, AlertDefinition> read(List<Yaml.Entry> all) {
    SortedMap<String, AlertDefinition> alerts = new TreeMap<>();
    for (Yaml.Entry entry : all) {
      String owner = "alert '" + entry.key() + "'";
      if (context.isName(entry, "alert")) {
        context
            .mapping(entry.value(), owner, entry.key() + ": " + ANY.example())
            .flatMap(mapping -> alert(mapping, owner))
            .ifPresent(alert -> alerts.put(entry.key(), alert));
      }
    }
    return alerts;
  }

  private Optional<AlertDefinition> alert(Yaml.Mapping mapping, String owner) {
    Fields fields = new Fields(context, mapping, owner, ALL);
    List<String> named = CHANNELS.stream().filter(mapping::has).toList();
    if (named.size() != 1) {
      fields.checked(); // The destination key may be misspelled.
      fields.error(
          named.isEmpty() ? FindingCode.CONFIG_MISSING_KEY : FindingCode.CONFIG_CONFLICTING_KEYS,
          owner + (named.isEmpty() ? " has no destination" : " has " + String.join(" and ", named)),
          "one of " + String.join(", ", CHANNELS),
          named.isEmpty()
              ? "use the form " + ANY.example()
              : "define a separate alert for each destination");
      return Optional.empty();
    }

    AlertDefinition.Channel channel =
        switch (named.getFirst()) {
          case "agent" -> agent(context.fields(mapping, owner, AGENT.and(RUN).and(ANY)));
          case "mail" ->
              mapping.has("smtp")
                  ? smtp(context.fields(mapping, owner, MAIL.and(SMTP).and(ANY)))
                  : mail(context.fields(mapping, owner, MAIL.and(SENDMAIL).and(ANY).and(RUN)));
          default -> new WebhookReader(context.fields(mapping, owner, WEBHOOK.and(ANY))).read();
        };
    List<AlertKind> kinds =
        list(fields, "kinds", one -> context.plain(one, "an alert kind", KINDS)).stream()
            .map(word -> Spelling.constant(AlertKind.class, word))
            .toList();
    List<String> attributes =
        list(fields, "attributes", one -> context.text(one, "an attribute name"));
    if (!attributes.isEmpty() && !kinds.contains(AlertKind.ATTRIBUTE)) {
      fields.refuse(
          FindingCode.CONFIG_CONFLICTING_KEYS,
          "attributes",
          owner + " has the key 'attributes', but its 'kinds' list does not include 'attribute'",
          "",
          "add 'attribute' to the 'kinds' list, for example 'kinds: [error, attribute]'");
    }
    return Optional.of(
        new AlertDefinition(
            channel,
            kinds.isEmpty() ? channel.usualKinds() : kinds,
            attributes,
            Durations.parse(fields.text("after")),
            Durations.parse(fields.text("timeout")),
            Durations.parse(fields.text("retry-for"))));
  }

  private List<String> list(Fields fields, String key, Function<Yaml, Optional<String>> read) {
    Optional<Yaml> value = fields.take(key);
    if (value.isPresent() && value.get() instanceof Yaml.Sequence list && list.items().isEmpty()) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          list.position(),
          key + " is an empty list",
          "at least one element",
          "write " + key + ": " + ALL.get(key).example());
    }
    return value.map(all -> context.each(all, read)).orElse(List.of());
  }

  private AlertDefinition.Channel agent(Fields fields) {
    SortedMap<String, String> parameters = new TreeMap<>();
    for (Yaml.Entry entry : fields.entries("with")) {
      if (AlertDefinition.ByAgent.isVariable(entry.key())) {
        context
            .text(entry.value(), entry.key())
            .ifPresent(text -> parameters.put(entry.key(), text));
      } else {
        context.findings.error(
            FindingCode.CONFIG_INVALID_NAME,
            entry.position(),
            "'" + entry.key() + "' is not a valid variable name for an alert agent",
            "a name that consists of letters, digits, '_' and '-' and does not start with"
                + " 'CRM_alert_'",
            "use the name that the agent documents");
      }
    }
    return new AlertDefinition.ByAgent(
        program(fields, "agent").orElse(""),
        fields.given("recipient"),
        parameters,
        fields.text("timestamp-format"),
        user(fields));
  }

  private AlertDefinition.Channel mail(Fields fields) {
    return new AlertDefinition.ByMail(
        list(fields, "mail", one -> address(one, "mail")),
        fields.take("from").flatMap(value -> address(value, "from")),
        program(fields, "sendmail").orElseGet(() -> ALL.get("sendmail").standard()),
        user(fields));
  }

  private AlertDefinition.Channel smtp(Fields fields) {
    Optional<MailTls> tls = fields.givenWord("tls", MailTls.class);
    Optional<String> address = fields.given("smtp");
    Optional<MailServer> server = address.flatMap(text -> MailServer.parse(text, tls));
    if (address.isPresent() && server.isEmpty()) {
      // The finding omits the value, which may be a URL with a password.
      fields.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "smtp",
          "the value of 'smtp' is not the address of a mail server",
          MailServer.EXPECTED,
          "write smtp: " + SMTP.get("smtp").example());
    }
    if (fields.has("smtp-user") != fields.has("password-file")) {
      fields.error(
          FindingCode.CONFIG_MISSING_KEY,
          fields.owner() + " has an incomplete login",
          "both 'smtp-user' and 'password-file', or neither",
          "run hactl alerts setup, which also stores the password on all nodes");
    }
    if (tls.equals(Optional.of(MailTls.NONE))) {
      for (String key : List.of("smtp-user", "ca-file")) {
        fields.refuse(
            FindingCode.CONFIG_CONFLICTING_KEYS,
            key,
            fields.owner() + " has '" + key + "', but 'tls: none' turns the encryption off",
            "a login or a CA only with TLS",
            "remove 'tls: none', or remove '" + key + "'");
      }
    }
    return new AlertDefinition.BySmtp(
        list(fields, "mail", one -> fullAddress(one, "mail")),
        fields.take("from").flatMap(value -> fullAddress(value, "from")),
        server.orElse(new MailServer("", 0, MailTls.STARTTLS)),
        fields.take("smtp-user").flatMap(value -> formed(value, "smtp-user", LOGIN, "a user name")),
        fields.given("password-file"),
        fields.given("ca-file"));
  }

  private Optional<String> fullAddress(Yaml value, String key) {
    String expected = "an email address with a domain and without a display name";
    return context.plain(
        value,
        key,
        Kind.Form.of(AlertDefinition.BySmtp::isAddress, expected, ALL.get(key).example()));
  }

  private Optional<String> program(Fields fields, String key) {
    return fields
        .take(key)
        .flatMap(value -> formed(value, key, PROGRAM, "the absolute path of a program"));
  }

  private String user(Fields fields) {
    return fields
        .take("user")
        .flatMap(value -> formed(value, "user", USER, "a user name"))
        .orElseGet(() -> ALL.get("user").standard());
  }

  private Optional<String> address(Yaml value, String key) {
    return formed(value, key, ADDRESS, "an email address without a display name");
  }

  private Optional<String> formed(Yaml value, String key, Pattern form, String expected) {
    Kind kind = Kind.Form.of(form.asMatchPredicate(), expected, ALL.get(key).example());
    return context.plain(value, key, kind);
  }
}
