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

/** Takes over what {@code ha.cf} says: nodes, how they hear each other, what switches them off. */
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

  /** Addresses of nodes, without a word on whose they are. */
  List<String> addresses() {
    return addresses;
  }

  void directive(SourcePosition at, List<String> words) {
    String name = words.getFirst();
    List<String> values = words.subList(1, words.size());
    String said = String.join(" ", words);
    switch (name) {
      case "node" -> values.forEach(node -> draft.node(node, node));
      case "auto_failback" -> {
        if (said.matches("(?i)auto_failback (false|off|no?|0)")) {
          draft.stay();
        }
      }
      case "deadtime" ->
          ImportedDetection.of(
                  draft.notes, at, said, values.stream().findFirst().flatMap(Durations::readAny))
              .ifPresent(draft::detection);
      case "ucast" -> {
        if (values.size() == 2) {
          addresses.add(values.get(1) + " (" + values.getFirst() + ")");
        }
      }
      case "stonith_host" -> device(at, values);
      default -> draft.notes.leftOut(at, said, advice(name, values));
    }
  }

  private static String advice(String name, List<String> values) {
    return switch (name) {
      case "bcast", "mcast", "mcast6" -> "write the nodes' addresses on that network under links";
      case "keepalive" -> "heartbeat under cluster is the same";
      case "initdead" -> "startup-wait under cluster is the same";
      case "udpport" -> "port under cluster is the same";
      case "watchdog" -> "write it as watchdog into the had.yaml of each node";
      case "ping", "ping_group", "hbaping" ->
          "take the agent ping, and a location with a rule on its attribute";
      case "stonith" -> deviceOf(values.isEmpty() ? "" : values.getFirst());
      case "respawn" -> "make it a resource of agent process, with clone: true";
      case "crm", "pacemaker" ->
          "if it was on, haresources did not count: hactl import pacemaker cib.xml";
      default -> "there is nothing like it here, or no need for it";
    };
  }

  private static String deviceOf(String plugin) {
    return FenceSuccessor.of(plugin)
        .map(successor -> "write a fence device with agent: " + successor.agent())
        .orElse("take a fence device: hactl agents list");
  }

  /**
   * {@code HOST PLUGIN ARGUMENTS}: what follows the plugin may be how to log in, and is not shown.
   */
  private void device(SourcePosition at, List<String> values) {
    String plugin = values.size() < 2 ? "" : values.get(1);
    List<String> arguments = values.subList(Math.min(2, values.size()), values.size());
    Optional<FenceSuccessor> successor = FenceSuccessor.of(plugin);
    if (!plugin.equals(IPMI) || arguments.size() < 2 || successor.isEmpty()) {
      String shown = String.join(" ", values.subList(0, Math.min(2, values.size())));
      draft.notes.leftOut(at, ("stonith_host " + shown).strip(), deviceOf(plugin));
      return;
    }
    String node = arguments.getFirst();
    String device = DraftDefinitions.named(node + "-bmc");
    Map<String, String> parameters = new LinkedHashMap<>();
    for (int i = 1; i < Math.min(arguments.size(), OF_IPMI.size()); i++) {
      String name = OF_IPMI.get(i);
      String here = successor.get().parameters().getOrDefault(name, "");
      if (here.isEmpty()) {
        draft.notes.leftOut(
            at,
            name + "=" + arguments.get(i) + " of fence device " + device,
            "agent ipmi speaks IPMI 2.0, which is lanplus");
      } else if (name.equals("passwd")) {
        parameters.put(SecretNames.fileOf(here), "secrets/" + device);
        draft.notes.toDo(
            at,
            "the password of fence device " + device + " is not taken over",
            "write it into the file secrets/" + device + " (mode 0600) beside the definitions");
      } else {
        parameters.put(here, arguments.get(i));
      }
    }
    draft.device(node, device, successor.get().agent(), parameters);
  }
}
