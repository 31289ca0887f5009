package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Durations;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import ha.model.detection.ActiveTimeouts;
import ha.model.yaml.write.YamlWriter;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lease follows a fixed detection unless it is set. */
final class AutomaticLeaseTest {
  private static String file(String times, String device) {
    return """
    cluster: {name: a, fencing: false, %s}
    nodes: {alice: {links: [10.0.0.1]}}
    fence-devices: {device: {agent: %s}}
    """
        .formatted(times, device);
  }

  private static Definitions read(String text) {
    return new YamlReader().read("file", text).definitions().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          detection: 5s                     | ipmi                  | 4s
          detection: 5s, lease: 800ms       | ipmi                  | 800ms
          detection: 5s, detection-max: 5s  | ipmi                  | 4s
          detection: 5s, detection-max: 9s  | ipmi                  | 4s
          heartbeat: 50ms                   | ipmi                  | 800ms
          detection: 900ms                  | ipmi                  | 800ms
          detection: 600ms                  | ipmi                  | 480ms
          detection: 1min                   | ipmi                  | 10s
          detection: 1min, heartbeat: 1s    | ipmi                  | 48s
          detection: 2s, heartbeat: 5ms     | ipmi                  | 800ms
          detection: 10s                    | watchdog              | 4s
          detection: 10s                    | disk, margin: 3 sec   | 2s
          detection: 10s                    | disk, margin: 1800ms  | 800ms
          detection: 10s                    | disk, margin: 1min    | 8s
          detection: 10s, lease: 7s         | watchdog              | 7s
          """)
  void theLeaseFollowsTheDetectionAndTheFenceDevices(String times, String device, String lease) {
    Definitions definitions = read(file(times, device));
    ClusterSettings active = ActiveTimeouts.of(definitions, Optional.empty());

    assertThat(active.lease()).isEqualTo(Durations.parse(lease));
    assertThat(ActiveTimeouts.longestLease(definitions)).isGreaterThanOrEqualTo(active.lease());
    assertThat(read(YamlWriter.write(definitions)).cluster()).isEqualTo(definitions.cluster());
  }
}
