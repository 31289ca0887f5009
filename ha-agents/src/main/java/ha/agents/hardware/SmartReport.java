package ha.agents.hardware;

import ha.model.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The output of {@code smartctl --json} for an ATA, NVMe or SCSI disk.
 *
 * @param passed the disk's own assessment; empty if it has none
 * @param errors the sum of the error counters
 * @param unreadableSectors sectors that currently cannot be read
 * @param message smartctl's first message, for display
 */
record SmartReport(Optional<Boolean> passed, long errors, long unreadableSectors, String message) {
  private static final Pattern LEADING_NUMBER = Pattern.compile("\\d{1,15}");
  private static final long MAX_COUNT = 1L << 48;

  /** Empty if the text is not a report of smartctl. */
  static Optional<SmartReport> parse(String text) {
    try {
      return Optional.of(Json.read(text, JsonNode.class))
          .filter(json -> json.has("smartctl"))
          .map(SmartReport::of);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static SmartReport of(JsonNode json) {
    long pending = attribute(json, 197, "pending");
    long uncorrectable = attribute(json, 198, "unc");
    long errors =
        attribute(json, 5, "")
            + attribute(json, 187, "unc")
            // Seagate packs three counters into this value. The lowest one is the total.
            + (rawAttribute(json, 188, "timeout").map(raw -> count(raw.path("value"))).orElse(0L)
                & 0xffff)
            + pending
            + uncorrectable
            + count(json.at("/nvme_smart_health_information_log/media_errors"))
            + count(json.path("scsi_grown_defect_list"));
    for (String operation : List.of("read", "write", "verify")) {
      errors +=
          count(json.at("/scsi_error_counter_log/" + operation + "/total_uncorrected_errors"));
    }
    return new SmartReport(
        Optional.of(json.at("/smart_status/passed"))
            .filter(JsonNode::isBoolean)
            .map(JsonNode::booleanValue),
        errors,
        attribute(json, 197, "current_pending_sector"), // Total_Pending_Sectors is never reset.
        "%.100s"
            .formatted(
                json.at("/smartctl/messages/0/string").asString("").replaceAll("[^ -~]", " ")));
  }

  /** Uses the text of the raw value, because smartctl has decoded vendor formats only there. */
  private static long attribute(JsonNode json, int id, String namePart) {
    return rawAttribute(json, id, namePart)
        .map(raw -> LEADING_NUMBER.matcher(raw.path("string").asString("")))
        .filter(Matcher::lookingAt)
        .map(number -> Long.parseLong(number.group()))
        .orElse(0L);
  }

  /** Also checks the name, because some SSDs count other things, such as reads, under these IDs. */
  private static Optional<JsonNode> rawAttribute(JsonNode json, int id, String namePart) {
    return json.at("/ata_smart_attributes/table")
        .valueStream()
        .filter(row -> count(row.path("id")) == id)
        .filter(row -> row.path("name").asString("").toLowerCase(Locale.ROOT).contains(namePart))
        .map(row -> row.path("raw"))
        .findFirst();
  }

  private static long count(JsonNode number) {
    return (number.isIntegralNumber() && number.canConvertToLong())
        ? Math.clamp(number.longValue(), 0, MAX_COUNT)
        : 0;
  }
}
