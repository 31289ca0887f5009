package ha.daemon.alert;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.Product;
import ha.model.SecretNames;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.json.Json;
import ha.model.key.Spelling;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Runs a program for each alert, as specified in "Pacemaker Administration", Alert Agents. */
record AlertAgent(AlertDefinition.ByAgent agent, Path directory, UserPrograms programs)
    implements Transport {
  private static final String PREFIX = "CRM_alert_";

  /** Pacemaker 2 also sets each variable with this prefix, for agents written for ClusterMon. */
  private static final String OLD_PREFIX = "CRM_notify_";

  /** A literal percent sign, or a fraction of a second with its number of digits. */
  private static final Pattern FRACTION = Pattern.compile("%%|%0?([1-9]?)N");

  private static final AtomicLong SEQUENCE = new AtomicLong();

  @Override
  public String where() {
    Optional<String> shown = agent.recipient().filter(to -> !UserPrograms.mayHoldKey(to));
    return agent.program() + shown.map(to -> " for " + to).orElse("");
  }

  @Override
  public Receipt deliver(AlertMessage message, Duration timeout)
      throws DeliveryException, InterruptedException {
    try (ClusterNameTool tool = ClusterNameTool.in(Path.of(System.getProperty("java.io.tmpdir")))) {
      for (Alert alert : message.alerts()) {
        SortedMap<String, String> variables = variables(message, alert, timeout);
        tool.offer(message.cluster(), variables);
        programs.run(agent.program(), List.of(agent.program()), variables, timeout);
      }
    }
    return Receipt.ACCEPTED;
  }

  private SortedMap<String, String> variables(AlertMessage message, Alert alert, Duration timeout)
      throws DeliveryException, InterruptedException {
    SortedMap<String, String> own = new TreeMap<>();
    own.put("kind", kind(alert));
    own.put("version", Product.version());
    own.put("node_sequence", Long.toString(SEQUENCE.incrementAndGet()));
    own.put("timestamp", timestamp(alert.at(), timeout));
    own.put("timestamp_epoch", Long.toString(alert.at().getEpochSecond()));
    own.put(
        "timestamp_usec",
        String.format(Locale.ROOT, "%06d", alert.at().get(ChronoField.MICRO_OF_SECOND)));
    own.put("desc", AlertText.summary(alert, message.down()));
    alert.code().ifPresent(code -> own.put("code", code.value()));
    own.put("fields", Json.text(alert.fields()));
    own.put("fixes", Json.text(alert.fixes()));
    own.put("needs_action", Boolean.toString(alert.requiresAction()));
    own.put("down", AlertText.names(message.down()));
    agent.recipient().ifPresent(recipient -> own.put("recipient", recipient));
    alert.node().ifPresent(node -> own.put("node", node.value()));
    alert.resource().ifPresent(resource -> own.put("rsc", resource.base()));
    own.putAll(alert.details());
    if (alert.details().isEmpty()) {
      own.putAll(
          Map.of(
              "over",
              Boolean.toString(alert.over()),
              "next",
              alert.next(),
              "remedy",
              alert.remedy()));
    }
    SortedMap<String, String> variables = parameters();
    own.replaceAll((_, value) -> value.replace('\0', ' '));
    own.forEach((name, value) -> variables.put(PREFIX + name, value));
    own.forEach((name, value) -> variables.putIfAbsent(OLD_PREFIX + name, value));
    return variables;
  }

  /** Pacemaker reports a failed operation as a resource alert. It has no alert for an outage. */
  private static String kind(Alert alert) {
    return Spelling.of(
        alert.kind() == AlertKind.FAILURE && !alert.over() ? AlertKind.RESOURCE : alert.kind());
  }

  private SortedMap<String, String> parameters() throws DeliveryException {
    SortedMap<String, String> all = new TreeMap<>();
    for (Map.Entry<String, String> given : agent.parameters().entrySet()) {
      Optional<String> secret = SecretNames.heldByFile(given.getKey());
      all.put(
          secret.orElse(given.getKey()),
          secret.isPresent()
              ? Transport.secret(directory.resolve(given.getValue()))
              : given.getValue());
    }
    return all;
  }

  /** Runs date(1), because the format uses its syntax. */
  private String timestamp(Instant at, Duration timeout)
      throws DeliveryException, InterruptedException {
    String moment =
        String.format(Locale.ROOT, "--date=@%d.%09d", at.getEpochSecond(), at.getNano());
    return programs
        .run(
            "date",
            List.of("date", moment, "+" + withFractions(agent.timestampFormat(), at)),
            new TreeMap<>(),
            timeout)
        .stripTrailing();
  }

  /** Expands {@code %N} here, because the date(1) of uutils before 0.9.0 ignores its width. */
  static String withFractions(String format, Instant at) {
    String digits = String.format(Locale.ROOT, "%09d", at.get(ChronoField.NANO_OF_SECOND));
    return FRACTION
        .matcher(format)
        .replaceAll(match ->
            switch (match.group(1)) {
              case null -> match.group();
              case "" -> digits;
              case String width -> digits.substring(0, Integer.parseInt(width));
            });
  }
}
