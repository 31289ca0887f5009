package ha.daemon.runtime.bridge;

import ha.core.controller.event.CoreEvent;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.AttributeSet;
import ha.model.definition.NodeDefinition;
import ha.model.json.Json;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.GuestNetworks;
import ha.model.ledger.NetworkProbeReport;
import ha.model.vm.UplinkState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a {@link NetworkProbe} on each connected network of the VMs, and publishes the results. */
final class NetworkProbeWatch {
  /** The node attribute that disables the test. A cluster option would need a new format. */
  private static final String SWITCH = "network-test";

  private static final Duration SOON = Duration.ofSeconds(1);

  private final NodeName self;
  private final DaemonTasks tasks;
  private final Consumer<CoreEvent> loop;
  private final Function<String, ProbePort> ports;
  private final boolean simulated;
  private final PeriodicTask task;

  // Used by the task.
  private final Map<String, NetworkProbe> probes = new TreeMap<>();
  private Map<String, String> published = Map.of();
  private Optional<MonoTime> notBefore = Optional.empty();

  NetworkProbeWatch(
      NodeName self,
      DaemonTasks tasks,
      Consumer<CoreEvent> loop,
      Function<String, ProbePort> ports,
      boolean simulated) {
    this.self = self;
    this.tasks = tasks;
    this.loop = loop;
    this.ports = ports;
    this.simulated = simulated;
    this.task = tasks.onRequest("network-test", Urgency.URGENT, this::run);
  }

  void runSoon() {
    task.runAfter(SOON);
  }

  private void run() throws InterruptedException {
    CoreSnapshot now = tasks.current().orElse(CoreSnapshot.NONE);
    NodeDefinition node = now.definitions().map(all -> all.nodes().get(self)).orElse(null);
    if (node == null || !now.recent()) {
      return;
    }
    if (notBefore.filter(tasks.now()::before).isPresent()) {
      runSoon(); // A new port needs time between the steps of its connection.
      return;
    }
    GuestNetworks networks = new GuestNetworks(now.record());
    ClusterUplinks uplinks = ClusterUplinks.of(now.record());
    boolean disabled = AttributeSet.says(node.attributes(), SWITCH, "false");
    if (disabled) {
      uplinks.on(self).networks().keySet().stream()
          .filter(network -> !networks.reached(self, network).isEmpty())
          .forEach(network -> setReached(network, Set.of()));
    }
    boolean inMaintenance =
        now.inMaintenance(self) || AttributeSet.says(node.attributes(), "maintenance", "true");
    select(
        disabled || inMaintenance || (!simulated && sharesItsHost(node))
            ? Set.of()
            : connected(uplinks));
    publish(exchange(networks));
    notBefore = Optional.of(tasks.now().plus(SOON.dividedBy(2)));
    if (probes.isEmpty()) {
      task.stopRepeating();
    } else {
      task.repeatEvery(NetworkProbe.INTERVAL);
    }
  }

  /** The nodes of a demo share one host, so there is no network between their bridges. */
  private static boolean sharesItsHost(NodeDefinition node) {
    return node.links().stream().allMatch(link -> link.startsWith("127.") || link.equals("::1"));
  }

  /** A single server gets no port, but an existing port stays while the peer reboots. */
  private Set<String> connected(ClusterUplinks uplinks) {
    Set<String> networks = new TreeSet<>(probes.keySet());
    uplinks
        .nodes()
        .forEach((node, report) -> {
          if (!node.equals(self)) {
            networks.addAll(report.networks().keySet());
          }
        });
    networks.removeIf(network -> uplinks.on(self).state(network) != UplinkState.UP);
    return networks;
  }

  private void select(Set<String> networks) {
    probes.forEach((network, probe) -> {
      if (!networks.contains(network)) {
        probe.close();
      }
    });
    probes.keySet().retainAll(networks);
    for (String network : networks) {
      probes.computeIfAbsent(
          network, _ -> new NetworkProbe(network, ports.apply(network), tasks.now()));
    }
  }

  /** Returns the reports as node attributes. */
  private Map<String, String> exchange(GuestNetworks networks) throws InterruptedException {
    Map<String, String> reports = new TreeMap<>();
    for (var probe : probes.entrySet()) {
      String network = probe.getKey();
      Map<NodeName, NetworkProbeReport> peers = networks.reports(network);
      peers.remove(self);
      Optional<NetworkProbeReport> report = probe.getValue().run(peers, tasks.now());
      if (report.isPresent()) {
        reports.put(NetworkProbeReport.attribute(network), Json.text(report.get()));
        Set<String> reached = new TreeSet<>(networks.reached(self, network));
        if (reached.addAll(report.get().passing().stream().map(NodeName::value).toList())) {
          setReached(network, reached);
        }
      }
      if (probe.getValue().isStarting()) {
        runSoon();
      }
    }
    return reports;
  }

  /** The core would ignore the removal of a value from an earlier boot, so an empty one is set. */
  private void setReached(String network, Set<String> peers) {
    loop.accept(
        new CoreEvent.AttributeSet(
            NetworkProbeReport.reachedAttribute(network), Optional.of(String.join(" ", peers))));
  }

  private void publish(Map<String, String> reports) {
    Set<String> names = new TreeSet<>(published.keySet());
    names.addAll(reports.keySet());
    for (String name : names) {
      Optional<String> value = Optional.ofNullable(reports.get(name));
      if (!value.equals(Optional.ofNullable(published.get(name)))) {
        loop.accept(new CoreEvent.AttributeSet(name, value));
      }
    }
    published = reports;
  }
}
