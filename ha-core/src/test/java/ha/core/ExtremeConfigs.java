package ha.core;

import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A valid configuration, and variants of it in which one value is extreme. */
final class ExtremeConfigs {
  static final String VALID =
      """
      cluster:
        {name: test, detection: 10s, heartbeat: 1s, lease: 8s, startup-wait: 20s, fence-delay: 15s,
         fence-timeout: 60s}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu], utilization: {cpu: 8}}
        bob: {links: [127.0.0.2], fence: [pdu], utilization: {cpu: 8}}
        carol: {links: [127.0.0.3], fence: [pdu], utilization: {cpu: 8}}
      fence-devices:
        pdu: {agent: fence_dummy, timeout: 20s}
      access: {viewer: "group:viewer", operator: "group:operator", admin: "group:admin"}
      resources:
        web:
          agent: dummy
          priority: 1
          stickiness: 100
          migration-threshold: 3
          failure-timeout: 60s
          utilization: {cpu: 1}
          operations: {monitor: {interval: 10s, timeout: 20s}, start: {timeout: 20s}}
        site:
          group:
            ip: {agent: dummy}
        ping: {agent: dummy, clone: {clone-max: 3, clone-node-max: 1, clone-min: 1}}
        disk: {agent: drbd, with: {resource: r0}, promotable: {clone-max: 2, promoted-max: 1}}
      constraints:
        - {ticket: t, resources: [web], loss-policy: stop}
      """;

  private static final List<MatchResult> NUMBERS =
      Pattern.compile("(?<=: )[0-9]+s?").matcher(VALID).results().toList();

  private static final List<String> EXTREME_NUMBERS =
      ExtremeJson.words("0 -1 2 64 1000000 2147483647 9223372036854775807 INFINITY 1e9 [] ~ *a");

  private static final List<String> EXTREME_DURATIONS =
      ExtremeJson.words("0s 1ms 1s 1d 3650d 110000d 999999999d 999999999ms -1s 1");

  private ExtremeConfigs() {}

  static String next(Random random) {
    if (random.nextInt(10) == 0) {
      return VALID.substring(0, random.nextInt(VALID.length()));
    }
    MatchResult number = NUMBERS.get(random.nextInt(NUMBERS.size()));
    List<String> values = number.group().endsWith("s") ? EXTREME_DURATIONS : EXTREME_NUMBERS;
    return VALID.substring(0, number.start())
        + values.get(random.nextInt(values.size()))
        + VALID.substring(number.end());
  }
}
