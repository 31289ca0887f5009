package ha.cli.input;

import ha.agents.AgentMetadata;
import ha.agents.Agents;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Tone;
import ha.model.Durations;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.policy.facts.OperationOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Shows the timeouts that OCF scripts suggest for operations without a configured timeout. */
public final class SuggestedTimes {
  private static final List<Operation> SHOWN =
      List.of(
          Operation.START,
          Operation.STOP,
          Operation.MONITOR,
          Operation.PROMOTE,
          Operation.DEMOTE,
          Operation.MIGRATE_TO,
          Operation.MIGRATE_FROM);

  private SuggestedTimes() {}

  /**
   * Prints the timeouts, unless all are configured.
   *
   * @param agents this host's agents, whose scripts may differ from those on the nodes
   */
  public static void onto(Page page, Definitions definitions, Agents agents) {
    if (definesTimeout(definitions.operationDefaults())) {
      return;
    }
    Table table = Table.of(3);
    boolean any = false;
    for (Primitive primitive : definitions.primitives()) {
      List<Operation> open =
          primitive.agent().standard().equals("ocf") ? open(primitive) : List.of();
      if (!open.isEmpty()) {
        any = true;
        table.row(
            Line.of("  " + primitive.id()),
            Line.of(times(primitive, open, agents)),
            Line.of(Tone.FAINT, primitive.agent().toString()));
      }
    }
    if (any) {
      page.heading("Timeouts suggested by the agents (not set in the file)");
      table.onto(page, 0);
      page.gap();
    }
  }

  private static List<Operation> open(Primitive primitive) {
    return SHOWN.stream()
        .filter(operation ->
            primitive.operations().stream()
                .noneMatch(defined ->
                    defined.name().equals(operation.wireName())
                        && definesTimeout(defined.options())))
        .toList();
  }

  private static boolean definesTimeout(List<AttributeSet> options) {
    return options.stream()
        .anyMatch(set -> set.values().containsKey(OptionNames.Operation.TIMEOUT));
  }

  private static String times(Primitive primitive, List<Operation> open, Agents agents) {
    Duration least = OperationOptions.DEFAULT_TIMEOUT;
    if (!(agents.find(primitive.agent()).map(ResourceAgent::describe).orElse(null)
        instanceof AgentMetadata metadata)) {
      return "as suggested by the agent on each node, " + Durations.text(least) + " at least";
    }
    List<String> times = new ArrayList<>();
    for (Operation operation : open) {
      metadata
          .timeout(operation)
          .map(time -> Durations.max(time, least))
          .ifPresent(time -> times.add(operation.wireName() + " " + Durations.text(time)));
    }
    return String.join(", ", times);
  }
}
