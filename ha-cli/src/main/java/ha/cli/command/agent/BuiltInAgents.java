package ha.cli.command.agent;

import ha.agents.AgentTable;
import ha.model.key.Keys;
import java.util.Iterator;

/** Shell completion candidates for agent names and parameters. */
final class BuiltInAgents implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return AgentTable.tables().keySet().iterator();
  }

  /** Completes the {@code NAME=} part of a parameter. */
  static final class Parameters implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return AgentTable.tables().values().stream()
          .map(Keys::names)
          .flatMap(names -> names.stream())
          .distinct()
          .sorted()
          .map(name -> name + "=")
          .iterator();
    }
  }
}
