package ha.core.controller.state;

import ha.core.identity.SharedEvidence;
import ha.fencing.device.Cause;
import ha.model.DeviceId;
import ha.model.NodeName;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The result of one member's check of a fence device. Every member periodically checks the devices
 * of all other nodes to find faults before fencing is needed, and stores the results in its own
 * attributes.
 *
 * @param by the member that ran the check
 * @param at the time of the check (UTC, whole seconds)
 * @param detail a description of the result, without secrets
 */
public record FenceCheckResult(
    NodeName by, DeviceId device, NodeName target, boolean good, Instant at, String detail) {
  /** The delay before a failed check is repeated. */
  public static final Duration AGAIN_AFTER_FAILURE = Duration.ofMinutes(1);

  private static final String PREFIX = "#fence-check/";
  private static final String GOOD = "ok";
  private static final String BAD = "failed";
  private static final int MAX_DETAIL = 300;

  public FenceCheckResult {
    at = at.truncatedTo(ChronoUnit.SECONDS);
    String line = detail.lines().findFirst().orElse("");
    detail = line.length() <= MAX_DETAIL ? line : line.substring(0, MAX_DETAIL) + "…";
  }

  /** The detail without the cause code, which {@code hactl fence test} shows. */
  public String sentence() {
    return FenceCheckDetail.sentence(detail);
  }

  /** The name of the attribute that stores this result. */
  public String attribute() {
    return PREFIX + device + "/" + target;
  }

  /** True if the device rejected the password. */
  public boolean isBadPassword() {
    return !good && FenceCheckDetail.hasCause(detail, Cause.BAD_PASSWORD);
  }

  /** True if the attribute holds a check result or evidence from checks. No plan depends on it. */
  public static boolean isAttribute(String attribute) {
    return attribute.startsWith(PREFIX) || SharedEvidence.isAttribute(attribute);
  }

  /** Value of the attribute. */
  public String value() {
    return (good ? GOOD : BAD) + " " + at + " " + detail;
  }

  /** The results of all members for a device and target, in member order. */
  public static List<FenceCheckResult> of(
      DeviceId device, NodeName target, SortedMap<NodeName, SortedMap<String, String>> attributes) {
    List<FenceCheckResult> found = new ArrayList<>();
    for (Map.Entry<NodeName, SortedMap<String, String>> member : attributes.entrySet()) {
      Optional.ofNullable(member.getValue().get(PREFIX + device + "/" + target))
          .flatMap(value -> parse(member.getKey(), device, target, value))
          .ifPresent(found::add);
    }
    return found;
  }

  /** The result in an attribute of {@code by}; empty if the attribute holds something else. */
  public static Optional<FenceCheckResult> in(NodeName by, String attribute, String value) {
    String[] names = attribute.startsWith(PREFIX) ? attribute.split("/", -1) : new String[0];
    try {
      return names.length == 3
          ? parse(by, new DeviceId(names[1]), new NodeName(names[2]), value)
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // An agent can set an attribute with any name.
    }
  }

  private static Optional<FenceCheckResult> parse(
      NodeName by, DeviceId device, NodeName target, String value) {
    String[] words = value.split(" ", 3);
    if (words.length < 3 || !(words[0].equals(GOOD) || words[0].equals(BAD))) {
      return Optional.empty();
    }
    try {
      Instant at = Instant.parse(words[1]);
      return Optional.of(
          new FenceCheckResult(by, device, target, words[0].equals(GOOD), at, words[2]));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
