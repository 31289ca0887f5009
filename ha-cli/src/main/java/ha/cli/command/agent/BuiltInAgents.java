package ha.cli.command.agent;

import ha.agents.AgentTable;
import ha.model.key.Keys;
import java.util.Iterator;

/** What shells complete where an agent is asked for, or what it is told. */
final class BuiltInAgents implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return AgentTable.tables().keySet().iterator();
  }

  /** The beginnings of {@code NAME=VALUE}. */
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
