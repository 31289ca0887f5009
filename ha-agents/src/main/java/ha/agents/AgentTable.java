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

/** What built-in agents say about themselves, from {@code agents.keys}. */
public final class AgentTable {
  private static final Map<String, Keys> TABLES = ParameterKeys.AGENTS;
  private static final String OPERATIONS = "Operations: ";

  private AgentTable() {}

  /** The tables of all built-in agents, by name. */
  public static Map<String, Keys> tables() {
    return TABLES;
  }

  /** What a built-in agent says. */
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

  /** Operations as that table writes them: {@code start 1min, monitor 20s every 10s}. */
  public static List<Action> actions(String operations) {
    return Arrays.stream(operations.split(", ")).map(AgentTable::action).toList();
  }

  /** The parameter that a built-in agent needs where it is not given this one. */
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

  /** {@code monitor 20s every 10s Promoted}: the name, its time, how often it recurs, the role. */
  private static Action action(String text) {
    String[] words = text.split(" ");
    return new Action(
        Operation.named(words[0]).orElseThrow(),
        Durations.parse(words[1]),
        words.length > 3 ? Durations.parse(words[3]) : Duration.ZERO,
        words.length > 4 ? Optional.of(words[4]) : Optional.empty());
  }
}
