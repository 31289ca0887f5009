package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster settings in a {@code corosync.conf}.
 *
 * @param clusterName present if the file names the cluster
 * @param links each node's addresses in link order, by node name or else by first address
 * @param nodeIds node names (or first addresses) by Corosync node ID
 * @param votes the vote counts other than 1, by node
 * @param others all other settings, such as {@code totem.token}
 */
public record CorosyncConf(
    Optional<String> clusterName,
    SortedMap<String, List<String>> links,
    SortedMap<String, String> nodeIds,
    SortedMap<String, Integer> votes,
    List<Setting> others) {

  private static final String VOTES = "quorum_votes";

  /** A setting. Its name includes the enclosing sections. */
  public record Setting(String name, String value, SourcePosition position) {}

  /**
   * Parses the text of a file.
   *
   * @throws IllegalArgumentException with the position, if a line is invalid
   */
  public static CorosyncConf read(String file, String text) {
    return new Reader(file).read(text);
  }

  private static final class Reader {
    private final String file;
    private final List<String> sections = new ArrayList<>();
    private final SortedMap<String, List<String>> links = new TreeMap<>();
    private final SortedMap<String, String> nodeIds = new TreeMap<>();
    private final SortedMap<String, Integer> votes = new TreeMap<>();
    private final List<Setting> others = new ArrayList<>();
    private final Map<String, Setting> node = new LinkedHashMap<>();
    private Optional<Setting> clusterName = Optional.empty();

    Reader(String file) {
      this.file = file;
    }

    CorosyncConf read(String text) {
      int number = 0;
      for (String written : text.split("\n", -1)) {
        number++;
        String line = written.strip();
        if (!line.isEmpty() && !line.startsWith("#")) {
          line(line, new SourcePosition(file, number, 1 + written.indexOf(line)));
        }
      }
      if (!sections.isEmpty()) {
        throw new IllegalArgumentException(
            file + ":" + number + ": section '" + sections.getLast() + "' is not closed");
      }
      return new CorosyncConf(
          clusterName.map(Setting::value), links, nodeIds, votes, List.copyOf(others));
    }

    private void line(String line, SourcePosition position) {
      int colon = line.indexOf(':');
      if (line.endsWith("{")) {
        sections.add(line.substring(0, line.length() - 1).strip());
      } else if (line.equals("}")) {
        if (sections.isEmpty()) {
          throw new IllegalArgumentException(position + ": '}' has no matching '{'");
        }
        close();
      } else if (colon > 0) {
        setting(line.substring(0, colon).strip(), line.substring(colon + 1).strip(), position);
      } else {
        throw new IllegalArgumentException(
            position + ": '" + line + "' is neither 'name: value' nor a section");
      }
    }

    private void close() {
      if (path().equals("nodelist.node")) {
        closeNode();
        node.clear();
      }
      sections.removeLast();
    }

    private void closeNode() {
      List<String> addresses = new ArrayList<>();
      for (int ring = 0; ring < 8; ring++) {
        ofNode("ring" + ring + "_addr").ifPresent(addresses::add);
      }
      String name = ofNode("name").orElse(addresses.isEmpty() ? "" : addresses.getFirst());
      if (name.isEmpty() || addresses.isEmpty() || links.containsKey(name)) {
        others.addAll(node.values());
        return;
      }
      links.put(name, List.copyOf(addresses));
      ofNode("nodeid").ifPresent(id -> nodeIds.put(id, name));
      ofNode(VOTES).ifPresent(number -> votes.put(name, Integer.parseInt(number)));
    }

    private Optional<String> ofNode(String name) {
      return Optional.ofNullable(node.get(name)).map(Setting::value);
    }

    private String path() {
      return String.join(".", sections);
    }

    private void setting(String name, String value, SourcePosition position) {
      String path = path();
      Setting setting = new Setting(path.isEmpty() ? name : path + "." + name, value, position);
      boolean counted = name.equals(VOTES) && value.matches("\\d{1,3}");
      if (path.equals("nodelist.node") && (name.matches("ring[0-7]_addr|name|nodeid") || counted)) {
        Optional.ofNullable(node.put(name, setting)).ifPresent(others::add);
      } else if (path.equals("totem") && name.equals("cluster_name") && !value.isEmpty()) {
        clusterName.ifPresent(others::add);
        clusterName = Optional.of(setting);
      } else {
        others.add(setting);
      }
    }
  }
}
