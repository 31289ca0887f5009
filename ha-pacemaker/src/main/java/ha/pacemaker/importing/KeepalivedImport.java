package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/** Translates the virtual IPs of a keepalived.conf(5) file, and reports all other statements. */
public final class KeepalivedImport {
  private final DraftDefinitions draft = new DraftDefinitions("keepalived");
  private final InputStatements statements = draft.statements;

  /** The name of the group for each instance that has one. */
  private final Map<String, String> groups = new LinkedHashMap<>();

  private KeepalivedImport() {}

  /**
   * Imports a file.
   *
   * @param file its name, for positions and relative includes
   * @throws IllegalArgumentException with the position and the reason, if it cannot be read
   */
  public static Imported of(String file, String text, IncludedFiles includes) {
    return new KeepalivedImport().run(new SourcePosition(file, 1, 1), text, includes);
  }

  private Imported run(SourcePosition start, String text, IncludedFiles includes) {
    var preprocessor = new KeepalivedPreprocessor(statements, includes, start, text);
    SequencedMap<String, KeepalivedBlock> views = preprocessor.byHost();
    instances(views, new KeepalivedNodes(draft, views, start).add());
    if (groups.isEmpty()) {
      List<String> causes = new ArrayList<>(preprocessor.unread());
      draft.notes.sorted().stream()
          .filter(note -> note.kind() == ImportNote.Kind.TO_DO && !note.position().equals(start))
          .map(note -> note.position() + ": " + note.text())
          .filter(cause -> !causes.contains(cause))
          .limit(3)
          .forEach(causes::add);
      causes.add(
          start.file() + ": no vrrp_instance has an address, and load balancing is not imported");
      throw new IllegalArgumentException(String.join("; ", causes));
    }
    for (KeepalivedBlock view : views.values()) {
      view.all("vrrp_sync_group").forEach(this::syncGroup);
      view.all("global_defs").stream()
          .filter(block -> block.statement().arguments().isEmpty())
          .forEach(block -> statements.handled(block.statement()));
    }
    return draft.done(start, KeepalivedImport::advice);
  }

  private void instances(Map<String, KeepalivedBlock> views, Map<String, String> nodes) {
    Map<String, SequencedMap<String, KeepalivedBlock>> instances = new LinkedHashMap<>();
    views.forEach((host, view) -> {
      for (KeepalivedBlock instance : view.all("vrrp_instance")) {
        var byNode =
            instances.computeIfAbsent(instance.statement().value(), _ -> new LinkedHashMap<>());
        if (byNode.putIfAbsent(nodes.getOrDefault(host, host), instance) != null) {
          statements.toDo(
              instance.statement(),
              "an earlier instance has the same name, so this one is not imported",
              "rename one of them, and import again");
        }
      }
    });
    Set<InetAddress> used = new HashSet<>();
    instances.forEach((name, byNode) ->
        new KeepalivedInstance(draft, byNode, views.size())
            .add(used)
            .ifPresent(group -> groups.put(name, group)));
  }

  /** The instances of a sync group run on the same node. */
  private void syncGroup(KeepalivedBlock syncGroup) {
    List<InputStatement> entries = syncGroup.entries("group");
    List<String> members =
        entries.stream()
            .flatMap(entry -> entry.words().stream())
            .filter(groups::containsKey)
            .map(name -> groups.getOrDefault(name, name))
            .distinct()
            .toList();
    if (members.size() < 2) {
      statements.leftOut(syncGroup.statement(), "fewer than two of its instances are imported");
      return;
    }
    members.stream().skip(1).forEach(member -> draft.together(member, members.getFirst()));
    statements.valueHandled(syncGroup.statement());
    syncGroup.all("group").stream()
        .filter(list -> !list.inside().isEmpty() && list.statement().arguments().isEmpty())
        .forEach(list -> statements.handled(list.statement()));
    for (InputStatement entry : entries) {
      if (groups.keySet().containsAll(entry.words())) {
        statements.handled(entry);
      } else {
        statements.leftOut(
            entry, "this entry refers to an instance that does not exist or has no address");
      }
    }
  }

  private static String advice(InputStatement statement) {
    String keyword = statement.keyword();
    if (keyword.startsWith("$")) {
      return "the parameter is not used";
    }
    if (keyword.startsWith("@")) {
      return "the conditions of this line are false on every node";
    }
    return switch (keyword) {
      case "vrrp_script",
          "vrrp_track_process",
          "vrrp_track_file",
          "track_script",
          "track_process",
          "track_file" ->
          "define the service that keepalived checks as a resource in the same group as the virtual"
              + " IP";
      case "notify", "notify_master", "notify_backup", "notify_fault", "notify_stop" ->
          "define the service that this script controls as a resource in the same group as the"
              + " virtual IP";
      case "track_interface" -> "each virtual IP resource monitors its own interface";
      case "virtual_routes" ->
          "add these routes to the 'routes' parameter of a virtual IP resource";
      case "virtual_server", "virtual_server_group" -> "load balancing is not imported";
      case "notification_email", "smtp_alert" -> "configure a mail recipient under 'alerts'";
      case "vrrp_instance" -> "it has no address that can be imported";
      case "priority", "state" ->
          "the group's 'prefers' setting selects the node; check that setting, or add it if it is"
              + " missing";
      case "virtual_router_id", "advert_int", "authentication" -> "the cluster does not use VRRP";
      default -> "";
    };
  }
}
