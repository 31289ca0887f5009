package ha.pacemaker.importing;

import ha.model.Durations;
import ha.model.SecretNames;
import ha.model.definition.FenceSuccessor;
import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Imports the nodes, links and fence devices of {@code ha.cf}. */
final class HeartbeatCluster {
  private static final String IPMI = "external/ipmi";

  /** The arguments of its plugin, in their order (cluster-glue 1.0.12). */
  private static final List<String> OF_IPMI =
      List.of("hostname", "ipaddr", "userid", "passwd", "interface");

  private final DraftDefinitions draft;
  private final List<String> addresses = new ArrayList<>();

  HeartbeatCluster(DraftDefinitions draft) {
    this.draft = draft;
  }

  /** The node addresses. The file does not state which node has which address. */
  List<String> addresses() {
    return addresses;
  }

  /** Translates the directives. Nodes come first, because fence devices refer to them. */
  void directives(List<InputStatement> all) {
    all.stream().filter(s -> s.keyword().equals("node")).forEach(this::nodes);
    last(all, "auto_failback").ifPresent(this::failback);
    last(all, "deadtime").ifPresent(this::deadtime);
    for (InputStatement statement : all) {
      List<String> values = statement.arguments();
      if (statement.keyword().equals("ucast") && values.size() == 2) {
        addresses.add(values.get(1) + " (" + values.getFirst() + ")");
      } else if (statement.keyword().equalsIgnoreCase("stonith_host")) {
        draft.statements.handled(statement);
        device(statement.at(), values);
      } else if (statement.keyword().equals("include")) {
        draft.statements.toDo(
            statement,
            "the included file is not read",
            "copy its lines into ha.cf, and import again");
      }
    }
  }

  /** A repeated directive overrides the earlier ones. */
  private static Optional<InputStatement> last(List<InputStatement> all, String keyword) {
    return all.reversed().stream().filter(s -> s.keyword().equals(keyword)).findFirst();
  }

  private void nodes(InputStatement statement) {
    for (String written : statement.arguments()) {
      if (draft.findNode(written).isPresent()) {
        draft.statements.leftOut(statement, "node " + written + " is listed twice");
      } else {
        draft.statements.handled(statement);
        node(statement.at(), written);
      }
    }
  }

  /** Adds a node whose address is not known, and returns its name. */
  String node(SourcePosition at, String written) {
    String name = draft.unusedNode(at, written);
    draft.node(name, List.of(DraftDefinitions.hostName(name)));
    return name;
  }

  private void failback(InputStatement statement) {
    if (statement.value().matches("(?i)false|off|no?|0")) {
      draft.stay();
      draft.statements.valueHandled(statement);
    } else if (statement.value().matches("(?i)true|on|y(es)?|1|legacy")) {
      draft.statements.changed(
          statement, "by default in ha, resources return to their preferred node", "");
    }
  }

  private void deadtime(InputStatement statement) {
    draft.statements.valueHandled(statement);
    ImportedDetection.of(
            draft.notes, statement.at(), statement.shown(), Durations.readAny(statement.value()))
        .ifPresent(draft::detection);
  }

  /** The advice for a directive that is not translated. */
  static String advice(InputStatement statement) {
    String name = statement.keyword();
    return switch (name) {
      case "auto_failback", "deadtime", "node" ->
          "it has no valid value, or a later line overrides it";
      case "bcast", "mcast", "mcast6", "ucast" ->
          "add the nodes' addresses on that network under 'links'";
      case "keepalive" -> "the equivalent is 'heartbeat' in the cluster section";
      case "initdead" -> "the equivalent is 'startup-wait' in the cluster section";
      case "udpport" -> "the equivalent is 'port' in the cluster section";
      case "watchdog" -> "set 'watchdog' in the had.yaml of each node";
      case "ping", "ping_group", "hbaping" ->
          "use the ping agent and a location rule that tests the node attribute set by that agent";
      case "stonith" -> deviceOf(statement.value());
      case "respawn" -> "define the program as a resource with 'agent: process' and 'clone: true'";
      case "crm", "pacemaker" ->
          "if this setting was enabled, Heartbeat did not use haresources; run: hactl import"
              + " pacemaker cib.xml";
      default -> "this setting has no equivalent in ha or is not needed";
    };
  }

  private static String deviceOf(String plugin) {
    return FenceSuccessor.of(plugin)
        .map(successor -> "add a fence device that uses the agent " + successor.agent())
        .orElse("choose a fence agent: hactl agents list");
  }

  /** Imports {@code HOST PLUGIN ARGUMENTS}. The arguments may be credentials and are not shown. */
  private void device(SourcePosition at, List<String> values) {
    String plugin = values.size() < 2 ? "" : values.get(1);
    List<String> arguments = values.subList(Math.min(2, values.size()), values.size());
    Optional<FenceSuccessor> successor = FenceSuccessor.of(plugin);
    if (!plugin.equals(IPMI) || arguments.size() < 2 || successor.isEmpty()) {
      String shown = String.join(" ", values.subList(0, Math.min(2, values.size())));
      draft.notes.leftOut(at, ("stonith_host " + shown).strip(), deviceOf(plugin));
      return;
    }
    Optional<String> target = draft.findNode(arguments.getFirst());
    if (target.isEmpty()) {
      draft.notes.toDo(
          at,
          "stonith_host for " + arguments.getFirst() + " is not imported: there is no such node",
          "correct the node name, and import again");
      return;
    }
    String node = target.get();
    String device = DraftDefinitions.named(node + "-bmc");
    draft.notes.changed(
        at,
        "stonith_host "
            + values.getFirst()
            + " is a fence device of "
            + node
            + " that every node can use",
        "");
    if (arguments.size() > OF_IPMI.size()) {
      draft.notes.leftOut(
          at, "the arguments that follow the 'interface' argument of fence device " + device);
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    for (int i = 1; i < Math.min(arguments.size(), OF_IPMI.size()); i++) {
      String name = OF_IPMI.get(i);
      String here = successor.get().parameters().getOrDefault(name, "");
      if (here.isEmpty()) {
        draft.notes.leftOut(
            at,
            name + "=" + arguments.get(i) + " of fence device " + device,
            "the ipmi agent always uses IPMI 2.0 (lanplus)");
      } else if (name.equals("passwd")) {
        parameters.put(SecretNames.fileOf(here), "secrets/" + device);
        draft.notes.toDo(
            at,
            "the password of fence device " + device + " is not imported",
            "put it in the file secrets/" + device + " (mode 0600) next to the configuration file");
      } else {
        parameters.put(here, arguments.get(i));
      }
    }
    draft.device(node, device, successor.get().agent(), parameters);
  }
}
