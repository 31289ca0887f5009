package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Turns a cluster of Heartbeat into definitions: its resources from {@code haresources}, a group in
 * each line behind the node that it prefers, and its nodes from {@code ha.cf}. The syntax is that
 * of the commented samples which come with Heartbeat 3.
 */
public final class HeartbeatImport {
  private final DraftDefinitions draft = new DraftDefinitions("heartbeat");

  private HeartbeatImport() {}

  /**
   * The definitions.
   *
   * @param file the name of {@code haresources}, for positions
   * @param haCf the name and text of {@code ha.cf}; empty: the nodes are those that are preferred
   * @throws IllegalArgumentException that says why, if there is nothing to make them from
   */
  public static Imported of(String file, String haresources, Map<String, String> haCf) {
    HeartbeatImport heartbeat = new HeartbeatImport();
    HeartbeatCluster cluster = new HeartbeatCluster(heartbeat.draft);
    haCf.forEach((name, text) -> lines(name, text, cluster::directive));
    lines(file, haresources, heartbeat::group);
    SourcePosition start = new SourcePosition(file, 1, 1);
    heartbeat.draft.notes.toDo(
        start,
        "the addresses of the nodes are not known; their names are written as these",
        "write the address on each network under links"
            + (cluster.addresses().isEmpty()
                ? ""
                : "; ucast in ha.cf names " + String.join(", ", cluster.addresses())));
    if (heartbeat.draft.nodes().size() < 2) {
      heartbeat.draft.notes.toDo(
          start, "the other node is not known", "import with --ha-cf, or write it under nodes");
    }
    return heartbeat.draft.done(start);
  }

  /** Hands on the words of each line that says something; a backslash joins it with the next. */
  private static void lines(
      String file, String text, BiConsumer<SourcePosition, List<String>> line) {
    int number = 1;
    for (String written : text.split("(?<!\\\\)\n", -1)) {
      String said = written.replaceAll("\\\\\n", " ").replaceFirst("(^|\\s)#.*", "").strip();
      if (!said.isEmpty()) {
        line.accept(new SourcePosition(file, number, 1), List.of(said.split("\\s+")));
      }
      number += 1 + (int) written.chars().filter(c -> c == '\n').count();
    }
  }

  // ---- haresources

  private void group(SourcePosition at, List<String> words) {
    String preferred = words.getFirst();
    draft.node(preferred, preferred);
    Map<String, Map<String, Object>> members = new LinkedHashMap<>();
    List<String> volumes = new ArrayList<>();
    for (String word : words.subList(1, words.size())) {
      List<String> parts = Arrays.asList(word.split("::", -1));
      List<String> arguments = parts.subList(1, parts.size());
      if (word.matches("[\\d.]+(/.*)?")) {
        address(word, members);
      } else if (parts.getFirst().matches("IPaddr2?|IPv6addr") && !arguments.isEmpty()) {
        address(arguments.getFirst(), members);
      } else if (parts.getFirst().equals("Filesystem") && arguments.size() >= 2) {
        fileSystem(arguments, members);
      } else if (parts.getFirst().equals("drbddisk") && !arguments.isEmpty()) {
        volumes.add(volume(arguments.getFirst()));
      } else if (parts.getFirst().equals("drbddisk")) {
        draft.notes.toDo(
            at,
            "drbddisk names no volume, which means all that there are",
            "name each in haresources as drbddisk::NAME, and import again");
      } else {
        service(at, parts.getFirst(), arguments, members);
      }
    }
    if (members.isEmpty()) {
      return;
    }
    String group = draft.unused(preferred + "-services");
    draft.group(group, members, List.of(preferred));
    for (String volume : volumes) {
      draft.together(group, volume + ".promoted");
      draft.order(volume + ".promote", group);
    }
  }

  /** {@code ADDRESS[/PREFIX][/INTERFACE[:LABEL]][/BROADCAST]}. */
  private void address(String text, Map<String, Map<String, Object>> members) {
    String[] parts = text.split("/");
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("address", parts[0]);
    for (String part : Arrays.asList(parts).subList(1, parts.length)) {
      if (part.matches("\\d{1,3}")) {
        parameters.put("prefix", part);
      } else if (!part.matches("[\\d.]*")) { // else the broadcast address, which follows from these
        parameters.put("interface", part.replaceFirst(":.*", ""));
      }
    }
    members.put(draft.unused("ip-" + parts[0]), DraftDefinitions.resource("ip", parameters));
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
      draft.notes.changed(at, "the script " + script + " is agent " + agent + " now", "");
      return;
    }
    String unit = "systemd:" + DraftDefinitions.named(script);
    members.put(draft.unused(script), DraftDefinitions.resource(unit, Map.of()));
    if (arguments.isEmpty()) {
      draft.notes.changed(
          at,
          "the script " + script + " is " + unit + " now",
          "name the unit that has the processes; for a script of your own take the agent exec");
    } else {
      draft.notes.toDo(
          at,
          "the script "
              + script
              + " was given arguments, which "
              + unit
              + " does not take: "
              + String.join(" ", arguments),
          "take the agent exec, with them in its commands, or another one: hactl agents list");
    }
  }
}
