package ha.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.cli.text.Page;
import ha.cli.text.Style;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code hactl check} shows the timeouts that agents suggest. */
class SuggestedTimesTest {
  private static final String DEFINITIONS =
      """
      cluster: {name: x, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}}
      resources:
        late: {agent: "ocf:test:Slow"}
        half: {agent: "ocf:test:Slow", operations: {stop: {timeout: 5min}, monitor: {interval: 5s}}}
        away: {agent: "ocf:test:Elsewhere"}
        ours: {agent: dummy}
      """;

  @TempDir private Path directory;

  @BeforeEach
  void aScriptThatSuggestsTimes() throws IOException {
    Path script = directory.resolve("resource.d/test/Slow");
    Files.createDirectories(script.getParent());
    Files.writeString(
        script,
        """
        #!/bin/sh
        cat <<END
        <resource-agent name="Slow"><version>1.0</version><actions>
          <action name="start" timeout="30s"/>
          <action name="stop" timeout="90s"/>
          <action name="monitor" timeout="5s" interval="10s"/>
        </actions></resource-agent>
        END
        """);
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private String shown(String definitions) {
    AgentSettings usual = AgentSettings.nowhere();
    AgentSettings settings =
        new AgentSettings(
            usual.runDirectory(),
            usual.logDirectory(),
            directory,
            usual.ocfStateDirectory(),
            usual.commands(),
            usual.clock(),
            usual.cluster());
    Page page = new Page(Style.of(Map.of(), false), 120);
    SuggestedTimes.onto(
        page,
        new YamlReader().read("x.yaml", definitions).definitions().orElseThrow(),
        Agents.discover(settings));
    return page.text();
  }

  @Test
  void showsAgentSuggestionsForUnsetTimeouts() {
    assertThat(shown(DEFINITIONS).lines().map(line -> line.strip().replaceAll(" {2,}", "  ")))
        .containsExactly(
            "Timeouts suggested by the agents (not set in the file)",
            "late  start 30s, stop 90s, monitor 20s  ocf:test:Slow",
            "half  start 30s, monitor 20s  ocf:test:Slow",
            "away  as suggested by the agent on each node, 20s at least  ocf:test:Elsewhere",
            "");
  }

  @Test
  void showsNothingIfTheFileSetsADefaultTimeout() {
    assertThat(shown(DEFINITIONS + "defaults: {operations: {timeout: 1min}}\n")).isEmpty();
  }
}
