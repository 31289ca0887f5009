package ha.daemon.runtime.hardware;

import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.ClusterUplinks;
import ha.model.vm.UplinkReport;
import ha.model.vm.UplinkState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Turns the readings of this node's network ports into its report. Used by one thread. */
final class UplinkSensor {
  /** An uplink that fails again within this time after its recovery is unstable. */
  private static final Duration RELAPSE = Duration.ofMinutes(1);

  /** An unstable uplink counts as lost until it has been connected for this time. */
  private static final Duration STABLE = Duration.ofSeconds(15);

  private final NodeName self;
  private final Path net;
  private final Map<String, WatchedUplink> watched = new HashMap<>();

  private static final class WatchedUplink {
    boolean hadPort;
    boolean expected;
    boolean down;
    Optional<Instant> lostSince = Optional.empty();
    Optional<MonoTime> recovered = Optional.empty();
    Duration hold = Duration.ZERO;
    MonoTime lastDown = new MonoTime(0);

    void observe(boolean connected, MonoTime now, Instant wall) {
      if (down) {
        lastDown = now; // The previous reading may be old, because a change causes the next one.
      }
      down = !connected;
      if (down) {
        if (lostSince.isEmpty()) {
          lostSince = Optional.of(wall);
          hold =
              recovered.filter(at -> now.before(at.plus(RELAPSE))).isPresent()
                  ? STABLE
                  : Duration.ZERO;
        }
      } else if (lostSince.isPresent() && !now.before(lastDown.plus(hold))) {
        lostSince = Optional.empty();
        recovered = Optional.of(now);
      }
    }
  }

  UplinkSensor(NodeName self, Path net) {
    this.self = self;
    this.net = net;
  }

  /** Adds the state of the {@code networks} to {@code vms}, which has the networks of each VM. */
  UplinkReport read(
      UplinkReport vms, Set<String> networks, ClusterUplinks cluster, MonoTime now, Instant wall) {
    watched.keySet().retainAll(networks);
    UplinkReport report = vms;
    for (String network : networks) {
      UplinkPorts ports = UplinkPorts.read(net, network);
      WatchedUplink uplink = watched.computeIfAbsent(network, _ -> new WatchedUplink());
      boolean upElsewhere =
          cluster.nodes().keySet().stream()
              .anyMatch(
                  node -> !node.equals(self) && cluster.on(node).state(network) == UplinkState.UP);
      if (ports.names().isEmpty()) {
        // The start check reports a missing bridge, and that of a VLAN appears late in each boot.
        uplink.hadPort |= cluster.on(self).hadPort(network) && Files.exists(net.resolve(network));
        // A failed adapter can disappear. If no node has a port, the bridge is now internal.
        uplink.expected = uplink.hadPort && upElsewhere;
      } else {
        // After a boot without the cable, only the cluster state shows that there should be one.
        uplink.hadPort = true;
        uplink.expected |=
            ports.connected() || upElsewhere || cluster.anyReports(network, UplinkState.LOST);
      }
      if (uplink.hadPort) {
        report = report.withPort(network);
      }
      if (uplink.expected) {
        uplink.observe(ports.connected(), now, wall);
        report =
            uplink.lostSince.isPresent()
                ? report.withLost(network, uplink.lostSince.get())
                : report.withUp(network);
      }
    }
    return report;
  }

  /** True while an unstable uplink is connected, but still counts as lost. */
  boolean isRecovering() {
    return watched.values().stream()
        .anyMatch(uplink -> uplink.expected && !uplink.down && uplink.lostSince.isPresent());
  }

  /** Selects the {@link UplinkReport#bypass} among the addresses of this node's cluster links. */
  Optional<String> bypass(
      List<String> links, Function<String, Optional<String>> interfaceOf, ClusterUplinks cluster) {
    Set<String> affected = new HashSet<>();
    for (String network : watched.keySet()) {
      if (cluster.anyReports(network, UplinkState.LOST)) {
        affected.addAll(UplinkPorts.read(net, network).names());
      }
    }
    if (affected.isEmpty()) {
      return Optional.empty();
    }
    List<String> usable =
        links.stream()
            .filter(address ->
                interfaceOf
                    .apply(address)
                    .map(name -> UplinkPorts.read(net, name))
                    .filter(
                        ports -> ports.connected() && Collections.disjoint(ports.names(), affected))
                    .isPresent())
            .toList();
    return usable.stream().findFirst().filter(_ -> usable.size() < links.size());
  }
}
