package ha.pacemaker.importing;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces {@code fence_redfish} with the built-in agent. */
final class RedfishImport {
  private static final Pattern WITH_PORT = Pattern.compile("([^:]+):(\\d+)");

  private RedfishImport() {}

  /**
   * True if the built-in agent cannot replace the device: it has one fixed address, the standard
   * service root, and no password script.
   */
  static boolean needsExternalAgent(String type, Map<String, String> given) {
    Map<String, String> parameters = new TreeMap<>();
    given.forEach((name, value) -> parameters.put(name.replace('-', '_'), value));
    return type.equals("fence_redfish")
        && (Stream.of("ip", "ipaddr").noneMatch(parameters::containsKey)
            || Stream.of("password_script", "passwd_script").anyMatch(parameters::containsKey)
            || !parameters.getOrDefault("redfish_uri", "/redfish/v1").matches("/redfish/v1/?"));
  }

  /** {@code fence_redfish} accepts HOST:PORT as its address. */
  static void splitPort(Map<String, String> parameters) {
    Matcher address = WITH_PORT.matcher(parameters.getOrDefault("address", ""));
    if (address.matches()) {
      parameters.put("address", address.group(1));
      parameters.put("port", address.group(2));
    }
  }
}
