package ha.simulation;

import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Hardware;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The devices that an owner can add to two servers, as the setup configures them. */
enum AddedDevice {
  NONE("", "", ""),
  WITNESS(
      ", [watchdog]",
      "carol: {links: [10.0.0.3], kind: witness}",
      "watchdog: {agent: watchdog, auto-timeout: 15s}"),
  FENCE_DISK(
      ", [nas]",
      "",
      "nas: {agent: disk, nfs: \"10.0.0.3:/ha\", device: ha-fence, nfs4-fallback: false,"
          + " auto-timeout: 15s}"),
  OUTLET(
      ", [NODE-outlet]",
      "",
"""
alice-outlet: {agent: ipmi, address: 10.0.8.1, user: ha, password-file: secrets/bmc}
  bob-outlet: {agent: ipmi, address: 10.0.8.2, user: ha, password-file: secrets/bmc}
""");

  private final String level;
  private final String node;
  private final String devices;

  AddedDevice(String level, String node, String devices) {
    this.level = level;
    this.node = node;
    this.devices = devices;
  }

  boolean isTieBreaker() {
    return this == WITNESS || this == FENCE_DISK;
  }

  Blueprint cluster(String options) {
    String yaml =
"""
cluster: {name: simulated, takeover-window: 45s%s}
nodes:
  alice: {links: [10.0.0.1, 10.0.1.1], fence: [[alice-bmc]%s], utilization: {memory: 8192}}
  bob: {links: [10.0.0.2, 10.0.1.2], fence: [[bob-bmc]%s], utilization: {memory: 8192}}
  %s
fence-devices:
  alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
  bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
  %s
resources: {}
"""
            .formatted(
                options,
                level.replace("NODE", "alice"),
                level.replace("NODE", "bob"),
                node,
                devices);
    return Blueprint.of(
        yaml,
        List.of(),
        new Hardware(
            Duration.ofSeconds(2),
            Optional.of(Duration.ofSeconds(15)).filter(_ -> isTieBreaker()),
            false));
  }
}
