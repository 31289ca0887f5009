package ha.pacemaker.importing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The agent for a script in {@code haresources}. The scripts of Heartbeat 3 pass their arguments to
 * the OCF agent with the same name.
 *
 * @param agent the agent to use
 * @param parameters the names of the script's arguments, in order
 */
record HeartbeatScript(String agent, List<String> parameters) {
  private static final Map<String, HeartbeatScript> KNOWN =
      Map.ofEntries(
          Map.entry("Xen", new HeartbeatScript("xen", List.of("config"))),
          ocf("Delay", "startdelay", "stopdelay"),
          ocf("ICP", "driveid", "device"),
          ocf("IPsrcaddr", "ipaddress"),
          ocf("LVM", "volgrpname"),
          ocf("LinuxSCSI", "scsi"),
          ocf("MailTo", "email", "subject"),
          ocf("Raid1", "raidconf", "raiddev"),
          ocf("ServeRAID", "serveraid", "mergegroup"),
          ocf("WinPopup", "hostfile"),
          ocf("Xinetd", "service"),
          ocf("apache", "configfile"),
          ocf("db2", "instance"),
          ocf("ids", "informixdir", "informixserver", "onconfig"),
          ocf("portblock", "protocol", "portno", "action"));

  static final HeartbeatScript FILE_SYSTEM =
      new HeartbeatScript("filesystem", List.of("device", "directory", "type", "options"));

  private static Map.Entry<String, HeartbeatScript> ocf(String type, String... parameters) {
    return Map.entry(type, new HeartbeatScript("ocf:heartbeat:" + type, List.of(parameters)));
  }

  /** The script with this name, if it accepts that many arguments. */
  static Optional<HeartbeatScript> of(String name, List<String> arguments) {
    return Optional.ofNullable(KNOWN.get(name))
        .filter(script -> arguments.size() <= script.parameters.size());
  }

  /** Maps the arguments to parameter names. */
  Map<String, String> named(List<String> arguments) {
    Map<String, String> named = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(arguments.size(), parameters.size()); i++) {
      if (!arguments.get(i).isEmpty()) {
        named.put(parameters.get(i), arguments.get(i));
      }
    }
    return named;
  }
}
