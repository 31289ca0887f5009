package ha.agents.ocf;

import ha.agents.AgentCall;
import ha.agents.AgentSettings;
import ha.agents.ClusterView;
import ha.model.system.PrivateFiles;
import ha.posix.ProgramFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Replacements for the Pacemaker tools with which scripts set attributes and promotion scores, and
 * query the cluster. They write their requests to one file for each operation, which {@link
 * ScriptChannel} reads.
 */
final class AttributeHelpers {
  private static final List<String> NAMES =
      List.of(
          "crm_attribute",
          "crm_master",
          "attrd_updater",
          "crm_node",
          "crm_mon",
          "crm_resource",
          "cibadmin",
          "pacemakerd");

  private final Path programs;
  private final Path journals;
  private final Path store;
  private final ClusterView cluster;
  private boolean installed;

  AttributeHelpers(AgentSettings settings) {
    Path directory = settings.runDirectory().resolve("ocf");
    // Not in the run directory, because Debian mounts /run with noexec.
    programs = settings.logDirectory().resolveSibling("ocf-helpers").toAbsolutePath();
    journals = directory.resolve("journals");
    store = directory.resolve("attributes");
    cluster = settings.cluster();
  }

  /** The directory of the helper programs. */
  Path programs() {
    return programs;
  }

  /** Writes the helper programs, and replaces those of an earlier version. */
  synchronized void install() throws IOException {
    if (installed) {
      return;
    }
    String text;
    try (InputStream in =
        Objects.requireNonNull(
            AttributeHelpers.class.getResourceAsStream("attribute-helper.sh"), "in the jar")) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    for (Path directory : List.of(programs, journals, store)) {
      PrivateFiles.makeDirectory(directory);
    }
    for (String name : NAMES) {
      ProgramFiles.write(programs.resolve(name), "rwx------", text);
    }
    installed = true;
  }

  /** Opens the channel for one operation, and adds its paths to the script's environment. */
  ScriptChannel open(SortedMap<String, String> variables, AgentCall call) throws IOException {
    install();
    Path journal = journals.resolve(UUID.randomUUID().toString());
    variables.put("HA_ATTRIBUTE_JOURNAL", journal.toString());
    variables.put("HA_ATTRIBUTE_STORE", store.toString());
    return new ScriptChannel(journal, call, cluster).begin();
  }
}
