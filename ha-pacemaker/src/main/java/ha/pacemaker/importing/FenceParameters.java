package ha.pacemaker.importing;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.SecretNames;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FenceSuccessor;
import ha.model.definition.SourcePosition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Imports the parameters of one fence device. */
final class FenceParameters {
  /** Parameters for the fencer rather than the device, in addition to {@code pcmk_*}. */
  private static final Set<String> OF_PACEMAKER = Set.of("stonith-timeout", "action", "delay");

  private static final String TIMEOUT = "timeout";

  private final Notes notes;
  private final DeviceId device;

  /** The position of each parameter; for any other name, that of the device. */
  private final Function<String, SourcePosition> positions;

  private final String agent;
  private final Optional<FenceSuccessor> successor;
  private final SortedMap<String, String> taken = new TreeMap<>();

  /**
   * @param agent the agent of the imported device
   * @param successor present if that agent replaces the original one
   */
  FenceParameters(
      Notes notes,
      DeviceId device,
      Function<String, SourcePosition> positions,
      String agent,
      Optional<FenceSuccessor> successor) {
    this.notes = notes;
    this.device = device;
    this.positions = positions;
    this.agent = agent;
    this.successor = successor;
  }

  /**
   * Imports all parameters.
   *
   * @param served the device's nodes, each with its plug name or an empty string
   */
  SortedMap<String, String> take(SortedMap<String, String> given, Map<String, String> served) {
    boolean inFile = given.getOrDefault("passwd_method", "").equals("file");
    given.forEach((name, value) -> {
      if (ImportedDevices.isOfUse(name)) {
        return; // The fencing levels and the host map below cover these.
      }
      String here =
          successor.map(former -> former.parameters().getOrDefault(name, "")).orElse(name);
      if (name.startsWith("pcmk_") || OF_PACEMAKER.contains(name)) {
        ofPacemaker(name, value);
      } else if (here.isEmpty()) {
        leftOut(name, value, "agent " + agent + " has no such parameter", "");
      } else if (ImportedSecrets.isOne(name) && inFile) {
        taken.put(SecretNames.fileOf(here), value);
      } else if (ImportedSecrets.isOne(name)) {
        secret(name, here);
      } else if (!here.matches("[A-Za-z_][A-Za-z0-9_.-]*")) {
        notes.leftOut(
            positions.apply(name),
            "'" + name + "' of fence device " + device + " is not a valid name");
      } else if (taken.containsKey(here)) {
        leftOut(name, value, "another parameter already sets " + here, "");
      } else {
        taken.put(here, here.equals("privilege") ? value.toLowerCase(Locale.ROOT) : value);
      }
    });
    if (agent.equals("disk")) {
      disk();
    } else if (agent.equals(FenceDeviceDefinition.REDFISH)) {
      RedfishImport.splitPort(taken);
    }
    if (!FenceDeviceDefinition.BUILT_IN.contains(agent)) {
      plugs(served);
    } else if (served.values().stream().anyMatch(plug -> !plug.isEmpty())) {
      notes.leftOut(
          positions.apply("pcmk_host_map"),
          "the plugs of fence device " + device + ": agent " + agent + " has no plugs");
    }
    return taken;
  }

  private void leftOut(String name, String value, String why, String advice) {
    String shown = ImportedSecrets.isOne(name) ? name : name + "=" + value;
    notes.leftOut(positions.apply(name), shown + " of fence device " + device + ": " + why, advice);
  }

  /** Imports a parameter that Pacemaker reads, rather than the agent. */
  private void ofPacemaker(String name, String value) {
    switch (name) {
      case "action", "pcmk_host_argument" ->
          leftOut(name, value, "the cluster sets this parameter automatically", "");
      case "pcmk_delay_base", "delay" ->
          notes.changed(
              positions.apply(name),
              name
                  + "="
                  + value
                  + " of fence device "
                  + device
                  + ": in a network split, ha always lets one of the two nodes fence first",
              "set 'preference' on the nodes to choose which node survives when the resources of"
                  + " both nodes have equal priority");
      case "pcmk_delay_max" ->
          leftOut(name, value, "ha never lets two nodes fence each other at the same time", "");
      case "pcmk_off_timeout", "pcmk_reboot_timeout" -> timeout(name, value);
      case "pcmk_reboot_action" -> {
        if (value.equals("off")) {
          notes.toDo(
              positions.apply(name),
              "in Pacemaker, nodes stay powered off after fence device "
                  + device
                  + " fenced them ("
                  + name
                  + "=off)",
              "set 'fence-action: off' in the cluster section if this should apply to all devices");
        } else {
          leftOut(name, value, "ha powers nodes off and then on", "");
        }
      }
      default ->
          leftOut(
              name,
              value,
              "it is specific to Pacemaker",
              "use the device's 'timeout' and the cluster's 'fence-delay' instead");
    }
  }

  /** Imports a timeout. The power-off timeout takes precedence, because a fence is a power-off. */
  private void timeout(String name, String value) {
    Optional<String> time = Durations.readAny(value).flatMap(ImportedValues::duration);
    if (time.isEmpty() || taken.containsKey(TIMEOUT) || DeviceTrait.SELF_FENCING.appliesTo(agent)) {
      leftOut(
          name,
          value,
          "ha powers a node off and then powers it on again; 'timeout' applies to each of these"
              + " steps",
          "");
    } else {
      taken.put(TIMEOUT, time.get());
    }
  }

  private void secret(String name, String here) {
    String usual = "secrets/" + device;
    String file = taken.containsValue(usual) ? usual + "-" + name.replace('_', '-') : usual;
    taken.put(SecretNames.fileOf(here), file);
    notes.toDo(
        positions.apply(name),
        "the secret " + name + " of fence device " + device + " is not imported",
        "put it in the file " + file + " (mode 0600) next to the configuration file");
  }

  /** Our device has one disk. Pacemaker's can have several, or use the one configured for sbd. */
  private void disk() {
    List<String> disks = ImportedDevices.words(taken.getOrDefault("device", ""));
    if (disks.isEmpty()) {
      notes.toDo(
          positions.apply(""),
          "the disk of fence device " + device + " is not in the CIB",
          "set 'device' to the value of SBD_DEVICE in /etc/sysconfig/sbd or /etc/default/sbd");
      return;
    }
    taken.put("device", disks.getFirst());
    if (disks.size() > 1) {
      notes.toDo(
          positions.apply(""),
          "fence device "
              + device
              + " used several disks; only "
              + disks.getFirst()
              + " is imported",
          "add a device for each of the other disks, as additional fencing levels: "
              + String.join(", ", disks.subList(1, disks.size())));
    }
  }

  /** Writes the host map if the device uses its own names for the nodes. */
  private void plugs(Map<String, String> served) {
    if (served.values().stream().allMatch(String::isEmpty)) {
      return;
    }
    served.forEach((node, plug) -> {
      if (plug.matches(".*[;\\s].*")) {
        notes.toDo(
            positions.apply(""),
            "fence device "
                + device
                + " calls node "
                + node
                + " '"
                + plug
                + "', which contains a space",
            "add a separate device for this node, with plug: \"" + plug + "\"");
      }
    });
    taken.put(
        "host-map",
        served.entrySet().stream()
            .filter(node -> !node.getValue().matches(".*[;\\s].*"))
            .map(node ->
                node.getKey() + ":" + (node.getValue().isEmpty() ? node.getKey() : node.getValue()))
            .collect(Collectors.joining(";")));
  }
}
