package ha.daemon.runtime.bridge;

import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.NetworkProbeReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges test packets with the peers on one network. Used by one thread. */
final class NetworkProbe {
  static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration TIMEOUT = INTERVAL.multipliedBy(5);
  private static final Duration ACKNOWLEDGE_FOR = INTERVAL.multipliedBy(2);

  /** A new path is tested more often, so that its first result is available soon after a boot. */
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(10);

  /** Each renewal of an unchanged report costs an entry in the replicated log. */
  private static final Duration RENEWAL = Duration.ofMinutes(10);

  private static final Duration RETRY = Duration.ofMinutes(1);

  private static final class ProbedPath {
    Duration sinceReceived = ACKNOWLEDGE_FOR;
    Duration sinceAcknowledged = Duration.ZERO;
    boolean confirmed;

    void observe(long peer, List<ProbeFrame> frames) {
      for (ProbeFrame frame : frames) {
        if (frame.source() == peer) {
          sinceReceived = Duration.ZERO;
          if (frame.acknowledges()) {
            sinceAcknowledged = Duration.ZERO;
            confirmed = true;
          }
        }
      }
    }

    boolean fails() {
      return sinceAcknowledged.compareTo(confirmed ? TIMEOUT : FIRST_TIMEOUT) >= 0;
    }
  }

  private final String network;
  private final ProbePort port;
  private final MonoTime created;
  private final Map<NodeName, ProbedPath> paths = new TreeMap<>();
  private Optional<NetworkProbeReport> report = Optional.empty();
  private Optional<MonoTime> retryAt = Optional.empty();
  private MonoTime lastRun;
  private MonoTime renewAt;

  NetworkProbe(String network, ProbePort port, MonoTime now) {
    this.network = network;
    this.port = port;
    this.created = now;
    this.lastRun = now;
    this.renewAt = now;
  }

  /** Runs one round. The result is empty while the port is not usable. */
  Optional<NetworkProbeReport> run(Map<NodeName, NetworkProbeReport> peers, MonoTime now)
      throws InterruptedException {
    // A pause of this node does not count, because it has sent nothing meanwhile.
    Duration elapsed = Durations.min(INTERVAL, now.since(lastRun));
    lastRun = now;
    try {
      if (retryAt.filter(now::before).isEmpty() && port.connect()) {
        exchange(peers, elapsed);
        updateReport(Math.min(port.mtu(), NetworkProbeReport.ETHERNET_MTU), now);
        retryAt = Optional.empty();
        return report;
      }
    } catch (IOException e) {
      if (retryAt.isEmpty()) {
        LOG.info("the network {} is not verified with test packets: {}", network, e.getMessage());
      }
      retryAt = Optional.of(now.plus(RETRY));
      port.close();
    }
    paths.clear();
    report = Optional.empty();
    return report;
  }

  private void exchange(Map<NodeName, NetworkProbeReport> peers, Duration elapsed)
      throws IOException {
    paths.keySet().retainAll(peers.keySet());
    for (ProbedPath path : paths.values()) {
      path.sinceReceived = path.sinceReceived.plus(elapsed);
      path.sinceAcknowledged = path.sinceAcknowledged.plus(elapsed);
    }
    // A switch floods the packets for other nodes if a bond hides their addresses.
    List<ProbeFrame> frames =
        port.receive().stream().filter(frame -> frame.destination() == port.address()).toList();
    for (var peer : peers.entrySet()) {
      long address = peer.getValue().address();
      ProbedPath path = paths.computeIfAbsent(peer.getKey(), _ -> new ProbedPath());
      path.observe(address, frames);
      port.send(
          new ProbeFrame(
              address, port.address(), path.sinceReceived.compareTo(ACKNOWLEDGE_FOR) < 0));
    }
  }

  private void updateReport(int mtu, MonoTime now) {
    List<NodeName> passing = new ArrayList<>();
    List<NodeName> failing = new ArrayList<>();
    Duration age = Duration.ZERO;
    for (var peer : paths.entrySet()) {
      if (peer.getValue().fails()) {
        failing.add(peer.getKey());
      } else if (peer.getValue().confirmed) {
        passing.add(peer.getKey());
        age = Durations.max(age, peer.getValue().sinceAcknowledged);
      }
    }
    boolean same =
        report
            .filter(old -> old.passing().equals(passing) && old.failing().equals(failing))
            .filter(old -> old.mtu() == mtu)
            .isPresent();
    if (!same || (!passing.isEmpty() && !now.before(renewAt))) {
      report =
          Optional.of(
              new NetworkProbeReport(
                  port.address(), passing, failing, Instant.now().minus(age), mtu));
      renewAt = now.plus(RENEWAL);
    }
  }

  /** True while a new port or path waits for its first result. */
  boolean isStarting() {
    return report
        .map(known -> known.passing().size() + known.failing().size() < paths.size())
        .orElse(lastRun.before(created.plus(INTERVAL)));
  }

  void close() {
    port.close();
  }
}
