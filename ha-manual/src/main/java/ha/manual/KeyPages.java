package ha.manual;

import ha.agents.AgentTable;
import ha.fencing.device.DeviceParameters;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.yaml.NodeConfigReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section 5 pages for the configuration files. */
final class KeyPages {
  private static final Pattern TABLES = Pattern.compile("\\(([a-z][a-z +-]*)\\)");

  private KeyPages() {}

  static Roff node(String date, List<String> more) {
    Roff page = new Roff("had.yaml", 5, date, "node-local configuration of the cluster daemon");
    page.section("DESCRIPTION")
        .paragraph(
            "A YAML file that had(8) reads at startup. Relative paths are resolved from the file's"
                + " directory.");
    page.section("KEYS");
    NodeConfigReader.TABLES.values().forEach(keys -> keys(page, keys));
    return page.lines(more).seeAlso("had(8)", "cluster.yaml(5)");
  }

  static Roff definitions(String date, List<String> more) {
    Roff page = new Roff("cluster.yaml", 5, date, "configuration of a high-availability cluster");
    page.lines(more);
    page.section("KEYS").paragraph("The valid keys of each mapping; `file` is the top level.");
    tables(page, DefinitionKeys.tables());
    page.section("PARAMETERS OF FENCE DEVICES")
        .paragraph("The parameters of fence devices, by agent. Set them next to the key `agent`.");
    tables(page, DeviceParameters.tables());
    page.section("PARAMETERS OF RESOURCES")
        .paragraph("The parameters of resources, by agent. Set them under the key `with`.");
    tables(page, AgentTable.tables());
    return page.seeAlso("hactl-check(8)", "hactl-apply(8)", "hactl-agents(8)", "had.yaml(5)");
  }

  private static void tables(Roff page, Map<String, Keys> tables) {
    tables.forEach((name, keys) -> {
      page.part(name);
      keys.notes().forEach(page::paragraph);
      keys(page, keys);
    });
  }

  private static void keys(Roff page, Keys keys) {
    keys.byName().values().forEach(key -> page.item(term(key), key.meaning() + inside(key)));
  }

  private static String term(Key key) {
    String standard =
        key.required()
            ? "; required"
            : key.usual().map(value -> "; default `" + value + "`").orElse("");
    return "`" + key.name() + "` (" + key.form() + standard + ")";
  }

  /** For a list or mapping, gives an example and names the tables of its nested keys. */
  private static String inside(Key key) {
    if (!(key.kind() instanceof Kind.Structure)) {
      return "";
    }
    String names =
        TABLES
            .matcher(key.values())
            .results()
            .flatMap(found -> Stream.of(found.group(1).split(" \\+ ")))
            .distinct()
            .collect(Collectors.joining("`, `"));
    return (key.example().isEmpty() ? "" : "; for example `" + key.example() + "`")
        + (names.isEmpty() ? "" : "; see `" + names + "`");
  }
}
