package ha.agents.ocf;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.ClusterView;
import ha.agents.Scripts;
import java.io.IOException;
import java.nio.file.Path;

/** A tree of OCF scripts that a test writes. */
final class ScriptTree {
  private final Path directory;

  ScriptTree(Path directory) {
    this.directory = directory;
  }

  Path root() {
    return directory.resolve("ocf");
  }

  Path write(String type, String body) throws IOException {
    return Scripts.shell(root().resolve("resource.d/test").resolve(type), body);
  }

  Agents agents() {
    return agents(root());
  }

  /** With scripts of another tree. */
  Agents agents(Path root) {
    return agents(root, ClusterView.NONE);
  }

  /** In a cluster that can be asked. */
  Agents agents(ClusterView cluster) {
    return agents(root(), cluster);
  }

  Agents agents(Path root, ClusterView cluster) {
    AgentSettings usual = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    return Agents.discover(
        new AgentSettings(
            usual.runDirectory(),
            usual.logDirectory(),
            root,
            directory.resolve("rsctmp"),
            usual.commands(),
            usual.clock(),
            cluster));
  }
}
