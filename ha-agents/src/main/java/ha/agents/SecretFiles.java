package ha.agents;

import ha.model.SecretNames;
import ha.model.system.SecretFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the secret files that a resource's parameters refer to. For {@code password-file}, the
 * agent receives {@code password}. Files are read on the agent's node for each call, so the secret
 * is never stored in the cluster state or displayed.
 */
public final class SecretFiles {
  private SecretFiles() {}

  /**
   * Adds the secrets to a call. Stop, demote, monitor and notify continue if a file cannot be read,
   * so that this does not get the node fenced.
   *
   * @param directory the base directory of relative paths
   * @throws SecretFile.Unusable if another operation needs a file that cannot be used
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

  /** An agent that declares the file parameter reads the file itself. */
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
