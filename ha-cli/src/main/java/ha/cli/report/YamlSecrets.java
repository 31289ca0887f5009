package ha.cli.report;

import ha.agents.SecretParameters;
import ha.model.SecretNames;
import ha.model.secret.SecretMasking;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Finds the secrets in a YAML text: values of keys with secret names, in any YAML style, all
 * variables and headers, and alert URLs, because the webhook URL of a chat system is a credential.
 */
final class YamlSecrets {
  /** The headers of a webhook, and the environment of an alert agent. */
  private static final List<String> ALERT_MAPS = List.of("headers", "with");

  private final String text;
  private final Deque<Level> levels = new ArrayDeque<>();
  private final SecretMasking masking;
  private boolean inAlerts;

  /** A mapping or a sequence that the reader is in. */
  private static final class Level {
    final boolean mapping;
    final boolean secret;
    boolean atKey;
    String key = "";
    boolean nextIsSecret;

    Level(boolean mapping, boolean secret) {
      this.mapping = mapping;
      this.secret = secret;
      this.atKey = mapping;
    }
  }

  private YamlSecrets(String text, SecretMasking masking) {
    this.masking = masking;
    this.text = text;
  }

  /** Learns values, and each of their lines as written; after a syntax error, as free text. */
  static void learn(SecretMasking masking, String text) {
    masking.learn(text);
    YamlSecrets secrets = new YamlSecrets(text, masking);
    try {
      for (Event event : new Parse(LoadSettings.builder().build()).parseString(text)) {
        secrets.take(event);
      }
    } catch (YamlEngineException e) {
      // The rest was learned as free text.
    }
  }

  private void take(Event event) {
    switch (event) {
      case CollectionStartEvent start -> {
        boolean secret = valueIsSecret();
        passed("");
        levels.push(new Level(start instanceof MappingStartEvent, secret));
      }
      case CollectionEndEvent ignored -> levels.pop();
      case AliasEvent _ -> passed("");
      case ScalarEvent scalar -> {
        if (valueIsSecret() || (inAlerts && scalar.getValue().contains("://"))) {
          add(scalar);
        }
        List<String> path = path();
        if (inAlerts && path.size() == 4 && ALERT_MAPS.contains(path.get(2))) {
          learnEntry(path.getLast(), scalar);
        }
        SecretParameters.learn(masking, path.isEmpty() ? "" : path.getLast(), scalar.getValue());
        passed(scalar.getValue());
      }
      default -> {} // Other events are ignored.
    }
  }

  /** The keys that lead to the current value. Empty at a key. */
  private List<String> path() {
    return levels.isEmpty() || levels.getFirst().atKey
        ? List.of()
        : levels.reversed().stream()
            .filter(level -> level.mapping)
            .map(level -> level.key)
            .toList();
  }

  private void learnEntry(String key, ScalarEvent scalar) {
    masking.learnEntry(key, scalar.getValue());
    addLines(scalar);
  }

  private boolean valueIsSecret() {
    Level level = levels.peek();
    return level != null && !level.atKey && (level.secret || level.nextIsSecret);
  }

  /** Tracks whether a secret comes next, after a key or after an option in an argument list. */
  private void passed(String value) {
    Level level = levels.peek();
    if (level == null) {
      return;
    }
    if (levels.size() == 1 && level.atKey) {
      inAlerts = value.equals("alerts");
    }
    if (level.atKey) {
      level.key = value;
    }
    boolean names = level.mapping ? level.atKey : value.startsWith("-");
    level.nextIsSecret = names && SecretNames.isSecret(value);
    level.atKey = level.mapping && !level.atKey;
  }

  private void add(ScalarEvent scalar) {
    masking.addIfLong(scalar.getValue());
    addLines(scalar);
  }

  private void addLines(ScalarEvent scalar) {
    int from = scalar.getStartMark().map(this::offset).orElse(0);
    int to = scalar.getEndMark().map(this::offset).orElse(0);
    List<String> written = text.substring(from, to).lines().map(String::strip).toList();
    if (written.size() > 1) {
      written.forEach(masking::addIfLong);
    }
  }

  private int offset(Mark mark) {
    return text.offsetByCodePoints(0, mark.getIndex());
  }
}
