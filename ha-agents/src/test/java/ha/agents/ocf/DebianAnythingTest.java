package ha.agents.ocf;

import ha.agents.AgentContract;
import ha.agents.Agents;
import ha.agents.Calls;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;

/** {@code ocf:heartbeat:anything} of Debian's package resource-agents. */
@NeedsRoot
class DebianAnythingTest extends AgentContract {
  @BeforeAll
  static void installed() {
    Needs.root();
    Needs.file("/usr/lib/ocf/resource.d/heartbeat/anything", "resource-agents");
    Needs.file("/var/lib/postgresql", "postgresql");
  }

  @Override
  protected Agents agents() {
    return new ScriptTree(directory).agents(Path.of("/usr/lib/ocf"));
  }

  @Override
  protected Calls prepare() {
    return new Calls("ocf:heartbeat:anything", "any").with(parameters());
  }

  /** The script starts a login shell, and root's profile has unknown effects and duration. */
  private Map<String, String> parameters() {
    return Map.of(
        "user", "postgres",
        "binfile", "/usr/bin/sleep",
        "cmdline_options", "3600",
        "pidfile", directory.resolve("any.pid").toString());
  }

  /** The script checks its program in every operation. */
  @Override
  protected Map<String, String> withoutConfiguration() {
    return parameters();
  }

  /** The script passes all its parameter values to a shell. */
  @Override
  protected Set<String> faultsOfOthers() {
    return Set.of("parameter values are never run by a shell");
  }
}
