package ha.pacemaker.importing;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads {@code ADDRESS[/NETMASK[/INTERFACE[:LABEL]][/BROADCAST]]} of {@code haresources}. */
final class HeartbeatAddress {
  private HeartbeatAddress() {}

  /** The parameters of the agent {@code ip}; empty, with a note, if this is not an address. */
  static Optional<Map<String, String>> parameters(
      Notes notes, InputStatement statement, String text) {
    List<String> fields = new ArrayList<>(List.of(text.split("/", -1)));
    String written = fields.removeFirst();
    fields.removeIf(String::isEmpty);
    Optional<InetAddress> address = AddressSyntax.address(written);
    if (address.isEmpty()) {
      notes.toDo(
          statement.at(),
          "'" + text + "' is not an IP address, so it is not imported",
          "write a numeric address, and import again");
      return Optional.empty();
    }
    Map<String, String> parameters = new LinkedHashMap<>(Map.of("address", written));
    if (!fields.isEmpty() && isNumeric(fields.getFirst())) {
      String netmask = fields.removeFirst();
      AddressSyntax.prefix(address.get(), netmask)
          .ifPresentOrElse(
              prefix -> parameters.put("prefix", prefix.toString()),
              () ->
                  notes.toDo(
                      statement.at(),
                      "'" + netmask + "' of address " + written + " is not a valid netmask",
                      "set the 'prefix' parameter of the address"));
    }
    if (!fields.isEmpty() && !isNumeric(fields.getFirst())) {
      String device = fields.removeFirst();
      parameters.put("interface", device.replaceFirst(":.*", ""));
      if (device.contains(":")) {
        parameters.put("label", device);
      }
    }
    if (!fields.isEmpty()) {
      notes.leftOut(
          statement.at(),
          "'" + String.join("/", fields) + "' of address " + written,
          "the broadcast address cannot be set; it is derived from the prefix");
    }
    return Optional.of(parameters);
  }

  private static boolean isNumeric(String field) {
    return Character.isDigit(field.charAt(0));
  }
}
