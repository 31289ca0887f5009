package ha.setup;

import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The first service of a new cluster.
 *
 * @param address the virtual IP with its prefix length, or empty
 * @param units the systemd units
 */
record FirstService(String address, List<String> units) {
  FirstService {
    units = List.copyOf(units);
  }

  /** Extracts the service from a configuration. */
  static FirstService in(Definitions definitions) {
    String address = "";
    List<String> units = new ArrayList<>();
    for (Primitive primitive : definitions.primitives()) {
      if (primitive.agent().equals(AgentRef.builtIn("ip"))) {
        Map<String, String> given = AttributeSet.withoutRule(primitive.parameters());
        String prefix = given.containsKey("prefix") ? "/" + given.get("prefix") : "";
        address = given.getOrDefault("address", "") + prefix;
      } else if (primitive.agent().standard().equals("systemd")) {
        units.add(primitive.agent().type());
      }
    }
    return new FirstService(address, units);
  }

  /** The YAML of the resources; empty if there are none. */
  String text() {
    List<String> lines = new ArrayList<>();
    if (!address.isEmpty()) {
      int slash = address.indexOf('/');
      String prefix = slash < 0 ? "" : ", prefix: " + address.substring(slash + 1);
      String figures = slash < 0 ? address : address.substring(0, slash);
      String quoted = figures.contains(":") ? "'" + figures + "'" : figures;
      lines.add("address: {agent: ip, with: {address: " + quoted + prefix + "}}");
    }
    for (String unit : units) {
      String name = unit.replaceFirst("\\.service$", "");
      lines.add(name.replaceAll("[^A-Za-z0-9._-]", "-") + ": {agent: systemd:" + name + "}");
    }
    if (lines.isEmpty()) {
      return "";
    }
    return lines.size() == 1
        ? "\nresources:\n  " + lines.getFirst() + "\n"
        : "\nresources:\n  service:\n    group:\n      " + String.join("\n      ", lines) + "\n";
  }

  static String addressObjection(String answer) {
    if (answer.isEmpty()) {
      return "";
    }
    String[] parts = answer.split("/", -1);
    Optional<InetAddress> address = figures(parts[0]);
    int most = address.map(figures -> figures.getAddress().length * 8).orElse(-1);
    String prefix = parts.length == 1 ? "0" : parts[1];
    boolean good =
        parts.length <= 2 && prefix.matches("[0-9]{1,3}") && Integer.parseInt(prefix) <= most;
    return good
        ? ""
        : "'" + answer + "' is not an address with a prefix length, such as 10.0.0.100/24";
  }

  private static Optional<InetAddress> figures(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static String unitsObjection(String answer) {
    return FirstServer.words(answer).stream()
        .filter(unit -> !unit.matches("[A-Za-z0-9:_.@\\\\-]+"))
        .findFirst()
        .map(unit -> "'" + unit + "' is not a valid unit name")
        .orElse("");
  }
}
