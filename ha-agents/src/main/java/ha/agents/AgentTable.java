package ha.agents;

import ha.agents.AgentMetadata.Action;
import ha.agents.AgentMetadata.Parameter;
import ha.model.Durations;
import ha.model.definition.ParameterKeys;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The metadata of the built-in agents, read from {@code agents.keys}. */
public final class AgentTable {
  private static final Map<String, Keys> TABLES = ParameterKeys.AGENTS;
  private static final String OPERATIONS = "Operations: ";

  private AgentTable() {}

  /** The tables of all built-in agents, by name. */
  public static Map<String, Keys> tables() {
    return TABLES;
  }

  public static AgentMetadata of(String agent) {
    Keys table = Objects.requireNonNull(TABLES.get(agent), agent);
    String operations = table.notes().getLast().substring(OPERATIONS.length());
    return new AgentMetadata(
        agent,
        "1",
        table.example(),
        table.notes().getFirst(),
        table.byName().values().stream().map(AgentTable::parameter).toList(),
        actions(operations),
        List.of());
  }

  /** Parses a list of operations, such as {@code start 1min, monitor 20s every 10s}. */
  public static List<Action> actions(String operations) {
    return Arrays.stream(operations.split(", ")).map(AgentTable::action).toList();
  }

  /** The alternative parameter that is required if {@code parameter} is not set. */
  static Optional<String> requiredUnless(String agent, String parameter) {
    return Optional.ofNullable(TABLES.get(agent))
        .flatMap(table -> table.find(parameter))
        .flatMap(Key::requiredUnless);
  }

  private static Parameter parameter(Key key) {
    return new Parameter(
        key.name(),
        switch (key.values()) {
          case "boolean" -> AgentMetadata.Type.BOOLEAN;
          case "duration" -> AgentMetadata.Type.DURATION;
          case "number" -> AgentMetadata.Type.INTEGER;
          case "path" -> AgentMetadata.Type.PATH;
          case "address" -> AgentMetadata.Type.ADDRESS;
          case "text" -> AgentMetadata.Type.STRING;
          default -> AgentMetadata.Type.SELECT;
        },
        key.required(),
        Optional.of(key.name()).filter(name -> key.example().equals("unique")),
        key.example().equals("reloaded"),
        key.usual(),
        key.kind() instanceof Kind.Word word ? word.words() : List.of(),
        key.meaning(),
        key.meaning());
  }

  /** Parses name, timeout, interval and role: {@code monitor 20s every 10s Promoted}. */
  private static Action action(String text) {
    String[] words = text.split(" ");
    return new Action(
        Operation.named(words[0]).orElseThrow(),
        Durations.parse(words[1]),
        words.length > 3 ? Durations.parse(words[3]) : Duration.ZERO,
        words.length > 4 ? Optional.of(words[4]) : Optional.empty());
  }
}
