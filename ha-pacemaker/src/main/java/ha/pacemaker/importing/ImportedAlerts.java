package ha.pacemaker.importing;

import ha.model.Durations;
import ha.model.SecretNames;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Keys;
import ha.pacemaker.cib.CibAlert;
import ha.policy.options.OptionValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Imports Pacemaker's alerts, as one alert per recipient. */
record ImportedAlerts(Notes notes) {
  private static final Keys KEYS = DefinitionKeys.of("alert").and(DefinitionKeys.of("alert agent"));
  private static final String USER = "hacluster";
  private static final Map<String, AlertKind> KINDS =
      Map.of(
          "select_nodes",
          AlertKind.NODE,
          "select_fencing",
          AlertKind.FENCING,
          "select_resources",
          AlertKind.RESOURCE,
          "select_attributes",
          AlertKind.ATTRIBUTE);

  SortedMap<String, AlertDefinition> take(List<CibAlert> alerts) {
    SortedMap<String, AlertDefinition> taken = new TreeMap<>();
    for (CibAlert alert : alerts) {
      if (!OptionValues.flag(alert.options(), "enabled", true)) {
        notes.leftOut(alert.position(), "alert " + alert.id() + ": it is not enabled");
      } else if (!alert.path().matches("/.*[^/]")) {
        notes.leftOut(
            alert.position(),
            "alert " + alert.id() + ": its path does not begin with /",
            "add it under 'alerts' with an absolute path");
      } else {
        String name = alert.id().replaceAll("[^A-Za-z0-9._-]", "-");
        while (taken.containsKey(name)) {
          name += "-";
        }
        taken.put(name, one(name, alert));
      }
    }
    if (!taken.isEmpty()) {
      notes.toDo(
          alerts.getFirst().position(),
          "alert agents still run as "
              + USER
              + "; node and fencing events are sent by one node instead of by every node",
          "keep that user account and the alert agents when you remove Pacemaker; to test the"
              + " agents, run: hactl alerts test");
    }
    return taken;
  }

  private AlertDefinition one(String name, CibAlert alert) {
    if (alert.ruled()) {
      notes.leftOut(alert.position(), "values of alert " + name + " that depend on a rule");
    }
    alert.options().keySet().stream()
        .filter(option -> !Set.of("enabled", "timeout", "timestamp-format").contains(option))
        .forEach(
            option -> notes.leftOut(alert.position(), "option " + option + " of alert " + name));
    AlertDefinition.Channel agent =
        new AlertDefinition.ByAgent(
            alert.path(),
            alert.recipient(),
            parameters(name, alert),
            alert
                .options()
                .getOrDefault("timestamp-format", KEYS.get("timestamp-format").standard()),
            USER);
    List<AlertKind> kinds =
        alert.selected().stream().flatMap(kind -> Stream.ofNullable(KINDS.get(kind))).toList();
    return new AlertDefinition(
        agent,
        kinds.isEmpty() ? agent.usualKinds() : kinds,
        alert.attributes(),
        usual("after"),
        timeout(name, alert),
        usual("retry-for"));
  }

  private static Duration usual(String key) {
    return Durations.parse(KEYS.get(key).standard());
  }

  private Duration timeout(String name, CibAlert alert) {
    String written = alert.options().getOrDefault("timeout", KEYS.get("timeout").standard());
    Optional<Duration> timeout =
        Durations.readAny(written)
            .filter(time -> KEYS.get("timeout").kind().read(Durations.text(time)).isPresent());
    if (timeout.isEmpty()) {
      notes.leftOut(
          alert.position(),
          "timeout=" + written + " of alert " + name,
          "write " + KEYS.get("timeout").kind().expected());
    }
    return timeout.orElseGet(() -> usual("timeout"));
  }

  private SortedMap<String, String> parameters(String name, CibAlert alert) {
    SortedMap<String, String> taken = new TreeMap<>();
    alert
        .parameters()
        .forEach((key, value) -> {
          if (!AlertDefinition.ByAgent.isVariable(key)) {
            notes.leftOut(
                alert.position(),
                "'" + key + "' of alert " + name + " is not a valid variable name");
          } else if (SecretNames.isSecret(key) && !value.isEmpty()) {
            String file = "secrets/" + name + "-" + key;
            taken.put(SecretNames.fileOf(key), file);
            notes.toDo(
                alert.position(),
                "the secret " + key + " of alert " + name + " is not imported",
                "write it into /etc/had/" + file + " on each node, with mode 0600");
          } else {
            taken.put(key, value);
          }
        });
    return taken;
  }
}
