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
"""),
  WITNESS_WITHOUT_BMCS(WITNESS),
  FENCE_DISK_WITHOUT_BMCS(FENCE_DISK);

  /** The results of {@code hactl init --vms}. The simulator treats an outlet like a BMC. */
  static final List<AddedDevice> SETUPS =
      List.of(NONE, FENCE_DISK, WITNESS, FENCE_DISK_WITHOUT_BMCS, WITNESS_WITHOUT_BMCS);

  private final boolean hasBmcs;
  private final String level;
  private final String node;
  private final String devices;

  AddedDevice(String level, String node, String devices) {
    this.hasBmcs = true;
    this.level = level;
    this.node = node;
    this.devices = devices;
  }

  AddedDevice(AddedDevice withBmcs) {
    this.hasBmcs = false;
    this.level = withBmcs.level;
    this.node = withBmcs.node;
    this.devices = withBmcs.devices;
  }

  boolean hasBmcs() {
    return hasBmcs;
  }

  boolean isWitness() {
    return !node.isEmpty();
  }

  boolean isTieBreaker() {
    return this != NONE && this != OUTLET;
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
        hasBmcs ? yaml : yaml.replaceAll("\\[\\w+-bmc], |  \\w+-bmc: .*\n", ""),
        List.of(),
        new Hardware(
            Duration.ofSeconds(2),
            Optional.of(Duration.ofSeconds(15)).filter(_ -> isTieBreaker()),
            false));
  }
}
