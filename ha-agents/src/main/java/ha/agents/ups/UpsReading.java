package ha.agents.ups;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of one query to upsd.
 *
 * @param charge in percent, if the UPS reports it
 * @param error why the source is unknown; otherwise empty
 */
record UpsReading(
    PowerSource source, Optional<Integer> charge, Optional<Integer> runtimeSeconds, String error) {
  private static final Pattern VARIABLE = Pattern.compile("VAR \\S+ (\\S+) \"([^\"]*)\"");
  private static final Pattern ERROR = Pattern.compile("ERR ([A-Z-]{1,40})");

  enum PowerSource {
    MAINS,
    BATTERY,
    UNKNOWN
  }

  static UpsReading unknown(String error) {
    return new UpsReading(PowerSource.UNKNOWN, Optional.empty(), Optional.empty(), error);
  }

  /** Parses the response to {@code LIST VAR}; see net-protocol.txt in NUT's documentation. */
  static UpsReading parse(String response) {
    Matcher error = ERROR.matcher(response);
    if (error.lookingAt()) {
      return unknown("upsd reports " + error.group(1) + advice(error.group(1)));
    }
    if (!response.startsWith("BEGIN LIST VAR ") || !response.contains("\nEND LIST VAR ")) {
      return unknown("the response is incomplete or does not come from upsd");
    }
    Map<String, String> variables = new HashMap<>();
    response
        .lines()
        .map(VARIABLE::matcher)
        .filter(Matcher::matches)
        .forEach(line -> variables.put(line.group(1), line.group(2).strip()));
    List<String> flags = List.of(variables.getOrDefault("ups.status", "").split(" "));
    if (!flags.contains("OL") && !flags.contains("OB")) {
      return unknown("ups.status contains neither OL nor OB");
    }
    // A calibration (CAL) discharges the battery although mains power is present.
    return new UpsReading(
        flags.contains("OB") && !flags.contains("CAL") ? PowerSource.BATTERY : PowerSource.MAINS,
        number(variables.getOrDefault("battery.charge", "")).map(value -> Math.min(value, 100)),
        number(variables.getOrDefault("battery.runtime", "")),
        "");
  }

  private static String advice(String code) {
    return switch (code) {
      case "UNKNOWN-UPS" -> " (ups.conf has no UPS with this name)";
      case "DRIVER-NOT-CONNECTED" -> " (NUT's driver is not running)";
      case "DATA-STALE" -> " (NUT's driver has lost its connection to the UPS)";
      default -> "";
    };
  }

  private static Optional<Integer> number(String text) {
    return text.matches("\\d{1,9}(\\.\\d{1,20})?")
        ? Optional.of((int) Double.parseDouble(text))
        : Optional.empty();
  }
}
