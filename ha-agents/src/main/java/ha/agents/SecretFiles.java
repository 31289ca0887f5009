package ha.agents;

import ha.model.SecretNames;
import ha.model.system.SecretFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Secrets of resources, which definitions name by their files: an agent is given {@code password}
 * where they say {@code password-file}. Read on the node where the agent runs, at each call, so
 * that the secret itself is neither recorded nor shown.
 */
public final class SecretFiles {
  private SecretFiles() {}

  /**
   * The call with the secrets. What only looks or takes down goes on without one that cannot be
   * read: a node is not fenced for that.
   *
   * @param directory that relative names start from
   * @throws SecretFile.Unusable that says why and what to do
   */
  public static AgentCall read(AgentCall call, ResourceAgent agent, Path directory)
      throws SecretFile.Unusable {
    List<String> files =
        call.parameters().keySet().stream()
            .filter(name -> SecretNames.heldByFile(name).isPresent())
            .toList();
    if (files.isEmpty()) {
      return call;
    }
    SortedMap<String, String> given = new TreeMap<>(call.parameters());
    for (String file : files) {
      if (!takes(agent, file)) {
        Path path = directory.resolve(given.remove(file));
        try {
          given.put(
              SecretNames.heldByFile(file).orElseThrow(),
              new String(SecretFile.read(path), StandardCharsets.UTF_8));
        } catch (SecretFile.Unusable e) {
          if (needsAll(call.operation())) {
            throw e;
          }
        }
      }
    }
    return call.given(given);
  }

  /** Agents may read such files themselves. */
  private static boolean takes(ResourceAgent agent, String name) {
    return agent.describe() instanceof AgentMetadata metadata
        && metadata.parameters().stream().anyMatch(p -> p.name().equals(name));
  }

  private static boolean needsAll(Operation operation) {
    return switch (operation) {
      case START, PROMOTE, RELOAD, VALIDATE, MIGRATE_TO, MIGRATE_FROM -> true;
      case STOP, FORCE_STOP, DEMOTE, MONITOR, NOTIFY -> false;
    };
  }
}
