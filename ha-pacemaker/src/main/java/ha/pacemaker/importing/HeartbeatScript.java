package ha.pacemaker.importing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What runs behind a script that {@code haresources} names: those of Heartbeat 3 hand their
 * arguments to an OCF agent of the same name.
 *
 * @param agent what it is here
 * @param parameters names of its arguments, in their order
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

  /** That with this name, if it takes so many arguments. */
  static Optional<HeartbeatScript> of(String name, List<String> arguments) {
    return Optional.ofNullable(KNOWN.get(name))
        .filter(script -> arguments.size() <= script.parameters.size());
  }

  /** The arguments by the names that they have as parameters. */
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
