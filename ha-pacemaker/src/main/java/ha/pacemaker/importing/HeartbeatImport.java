package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Imports a Heartbeat cluster. The nodes come from {@code ha.cf}. Each line of {@code haresources}
 * has a preferred node followed by a group of resources. The syntax follows the commented samples
 * of Heartbeat 3.
 */
public final class HeartbeatImport {
  private final DraftDefinitions draft = new DraftDefinitions("heartbeat");
  private final HeartbeatCluster cluster = new HeartbeatCluster(draft);

  private HeartbeatImport() {}

  /**
   * Imports the files.
   *
   * @param file the name of {@code haresources}, for positions
   * @param haCf the name and text of {@code ha.cf}; if empty, the preferred nodes are used
   * @throws IllegalArgumentException with the reason, if there is nothing to import
   */
  public static Imported of(String file, String haresources, Map<String, String> haCf) {
    HeartbeatImport heartbeat = new HeartbeatImport();
    HeartbeatCluster cluster = heartbeat.cluster;
    List<InputStatement> directives = new ArrayList<>();
    haCf.forEach((name, text) -> directives.addAll(heartbeat.statements(name, text)));
    List<InputStatement> lines = heartbeat.statements(file, haresources);
    if (directives.stream().noneMatch(s -> s.keyword().equals("node") && !s.value().isEmpty())) {
      lines.forEach(heartbeat::preferredNode);
    }
    cluster.directives(directives);
    lines.forEach(heartbeat::group);
    SourcePosition start = new SourcePosition(file, 1, 1);
    heartbeat.draft.notes.toDo(
        start,
        "the addresses of the nodes are unknown, so the node names are used as addresses",
        "set the address on each network under 'links'"
            + (cluster.addresses().isEmpty()
                ? ""
                : "; the 'ucast' lines in ha.cf contain "
                    + String.join(", ", cluster.addresses())));
    if (heartbeat.draft.nodes().size() < 2) {
      heartbeat.draft.notes.toDo(
          start,
          "the other node is not known",
          "import with --ha-cf, or add the node under 'nodes'");
    }
    return heartbeat.draft.done(start, HeartbeatCluster::advice);
  }

  /** One statement for each line. A backslash at the end joins a line with the next one. */
  private List<InputStatement> statements(String file, String text) {
    List<InputStatement> found = new ArrayList<>();
    List<String> lines = text.lines().toList();
    List<String> words = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceFirst("(?s)#.*", "").strip();
      boolean continued = line.endsWith("\\");
      first = words.isEmpty() ? i + 1 : first;
      Arrays.stream(line.substring(0, line.length() - (continued ? 1 : 0)).split("\\s+"))
          .filter(word -> !word.isEmpty())
          .forEach(words::add);
      // A line that is commented out in the middle of a statement does not end it.
      boolean comment = line.isEmpty() && lines.get(i).strip().endsWith("\\");
      if (!words.isEmpty() && ((!continued && !comment) || i == lines.size() - 1)) {
        var at = new SourcePosition(file, first, 1);
        found.add(draft.statements.add(new InputStatement(at, "", words)));
        words.clear();
      }
    }
    return found;
  }

  // ---- haresources

  private void preferredNode(InputStatement line) {
    if (!line.arguments().isEmpty() && draft.findNode(line.keyword()).isEmpty()) {
      cluster.node(line.at(), line.keyword());
    }
  }

  private void group(InputStatement line) {
    if (line.arguments().isEmpty()) {
      draft.statements.toDo(
          line,
          "this line contains a node name but no resources",
          "if it continues the previous line, end that line with a backslash");
      return;
    }
    Map<String, Map<String, Object>> members = new LinkedHashMap<>();
    List<String> volumes = new ArrayList<>();
    line.arguments().forEach(word -> resource(line, word, members, volumes));
    draft.statements.handled(line);
    // Heartbeat ignores the letter case of node names.
    Optional<String> preferred = draft.findNode(line.keyword());
    if (preferred.isEmpty()) {
      draft.notes.toDo(
          line.at(),
          "the preferred node " + line.keyword() + " is not in ha.cf, so no node is preferred",
          "set 'prefers: {NODE: 100}' on the group");
    }
    if (members.isEmpty()) {
      draft.notes.toDo(
          line.at(),
          "this line has no service, so its preference for " + line.keyword() + " is not imported",
          "add location and colocation constraints for the promoted role of the DRBD volumes in"
              + " this line");
      return;
    }
    String group = draft.unused(preferred.orElse(line.keyword()) + "-services");
    Map<String, Integer> scores =
        preferred.map(node -> Map.of(node, DraftDefinitions.PREFERRED)).orElse(Map.of());
    draft.group(group, members, scores, false);
    for (String volume : volumes) {
      draft.together(group, volume + ".promoted");
      draft.order(volume + ".promote", group);
    }
  }

  private void resource(
      InputStatement line,
      String word,
      Map<String, Map<String, Object>> members,
      List<String> volumes) {
    List<String> parts = Arrays.asList(word.split("::", -1));
    String script = parts.getFirst();
    List<String> arguments = parts.subList(1, parts.size());
    int used = arguments.size();
    if (word.matches("[\\d.]+(/.*)?")) {
      address(line, word, members);
    } else if (script.matches("IPaddr2?|IPv6addr") && !arguments.isEmpty()) {
      // An IPv6 address can contain the separator.
      used = script.equals("IPv6addr") || !arguments.getFirst().contains(".") ? used : 1;
      address(line, String.join("::", arguments.subList(0, used)), members);
    } else if (script.equals("Filesystem") && arguments.size() >= 2) {
      used = Math.min(used, HeartbeatScript.FILE_SYSTEM.parameters().size());
      fileSystem(arguments, members);
    } else if (script.equals("drbddisk") && !arguments.isEmpty()) {
      used = 1;
      volumeOrder(line, word, members, volumes);
      volumes.add(volume(arguments.getFirst()));
    } else if (script.equals("drbddisk")) {
      draft.notes.toDo(
          line.at(),
          "'drbddisk' has no volume name, so it applies to all volumes",
          "list each volume in haresources as drbddisk::NAME, and import again");
    } else {
      service(line.at(), script, arguments, members);
    }
    if (used < arguments.size()) {
      String rest = String.join("::", arguments.subList(used, arguments.size()));
      draft.notes.leftOut(line.at(), "the extra arguments '" + rest + "' of " + script);
    }
  }

  /** A volume is promoted before its whole group, wherever it is in the line. */
  private void volumeOrder(
      InputStatement line,
      String word,
      Map<String, Map<String, Object>> members,
      List<String> volumes) {
    if (!volumes.isEmpty()) {
      draft.notes.changed(
          line.at(),
          "the start order changed: " + word + " does not wait for " + String.join(", ", volumes),
          "add an order constraint if one volume is stacked on another");
    }
    String text =
        "the start order changed: "
            + word
            + " is promoted before "
            + String.join(", ", members.keySet())
            + ", not after";
    if (members.values().stream().anyMatch(member -> !"ip".equals(member.get("agent")))) {
      draft.notes.toDo(
          line.at(),
          text,
          "if the volume depends on one of these resources, move that resource out of the group and"
              + " add an order constraint that starts it before the volume");
    } else if (!members.isEmpty()) {
      draft.notes.changed(line.at(), text, "");
    }
  }

  private void address(InputStatement line, String text, Map<String, Map<String, Object>> members) {
    HeartbeatAddress.parameters(draft.notes, line, text)
        .ifPresent(parameters ->
            members.put(
                draft.unused("ip-" + parameters.get("address")),
                DraftDefinitions.resource("ip", parameters)));
  }

  private void fileSystem(List<String> arguments, Map<String, Map<String, Object>> members) {
    HeartbeatScript script = HeartbeatScript.FILE_SYSTEM;
    String directory = arguments.get(1).replaceFirst("/+$", "");
    String name = "files-" + directory.substring(directory.lastIndexOf('/') + 1);
    members.put(
        draft.unused(name), DraftDefinitions.resource(script.agent(), script.named(arguments)));
  }

  private String volume(String resource) {
    String name = draft.unused("disk-" + resource);
    Map<String, Object> volume = DraftDefinitions.resource("drbd", Map.of("resource", resource));
    volume.put("promotable", Map.of("notify", true));
    draft.add(name, volume);
    return name;
  }

  private void service(
      SourcePosition at,
      String script,
      List<String> arguments,
      Map<String, Map<String, Object>> members) {
    Optional<HeartbeatScript> known = HeartbeatScript.of(script, arguments);
    if (known.isPresent()) {
      String agent = known.get().agent();
      boolean domain = agent.equals("xen") && !arguments.isEmpty();
      String name = domain ? arguments.getFirst().replaceAll(".*/|\\.[^./]*$", "") : script;
      members.put(
          draft.unused(name), DraftDefinitions.resource(agent, known.get().named(arguments)));
      draft.notes.changed(at, "the script " + script + " is replaced by the agent " + agent, "");
      return;
    }
    String unit = "systemd:" + DraftDefinitions.named(script);
    members.put(draft.unused(script), DraftDefinitions.resource(unit, Map.of()));
    if (arguments.isEmpty()) {
      draft.notes.changed(
          at,
          "the script " + script + " is " + unit + " now",
          "check the unit name; for a custom script, use the exec agent");
    } else {
      draft.notes.toDo(
          at,
          "the script "
              + script
              + " was given arguments, which "
              + unit
              + " does not take: "
              + String.join(" ", arguments),
          "use the exec agent with these arguments in its commands, or choose another agent: hactl"
              + " agents list");
    }
  }
}
