package ha.daemon.runtime.hardware;

import ha.agents.command.MonoClock;
import ha.agents.guest.ConfiguredVm;
import ha.daemon.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.Position;
import ha.model.vm.UplinkReport;
import ha.vm.TypedVms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this node's {@link UplinkReport}. The VMs' definitions are read on a second thread,
 * because a file on a network file system hangs when the uplink fails.
 */
final class UplinkPolling implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration PORT_INTERVAL = Duration.ofMillis(500);
  private static final Duration DEFINITION_INTERVAL = Duration.ofSeconds(1);

  /** The number of rounds between reads of the VM definitions, unless the cluster state changes. */
  private static final int ROUNDS_PER_READ = 30;

  private static final Pattern INTERFACE = Pattern.compile("\\w[\\w.@+-]{0,14}");

  private record PollInputs(Definitions definitions, ClusterRecord record) {}

  private record AttachedVms(UplinkReport report, Set<String> networks) {}

  private final NodeName self;
  private final Path root;
  private final Consumer<CoreEvent> loop;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          2, Thread.ofPlatform().daemon().name("uplinks-", 0).factory());
  private volatile Optional<PollInputs> inputs = Optional.empty();
  private volatile AttachedVms attached = new AttachedVms(UplinkReport.EMPTY, Set.of());

  // Used by the loop's thread.
  private long revision = -1;

  // Used by the task that reads the definitions.
  private final AtomicBoolean started = new AtomicBoolean();
  private Position readAt = Position.START;
  private int rounds;

  // Used by the task that reads the ports.
  private final UplinkSensor sensor;
  private UplinkReport published = UplinkReport.EMPTY;

  UplinkPolling(NodeName self, Path root, Consumer<CoreEvent> loop) {
    this.self = self;
    this.root = root;
    this.loop = loop;
    this.sensor = new UplinkSensor(self, root.resolve("sys/class/net"));
  }

  /** Called by the loop's thread. The polling starts with the first VM. */
  void tick(Definitions definitions, ClusterRecord record) {
    inputs = Optional.of(new PollInputs(definitions, record));
    long current = record.revision().orElseThrow().number();
    if (revision != current && !threads.isShutdown()) {
      revision = current;
      threads.execute(() -> {
        if (!definitions.witnesses().contains(self)
            && !ConfiguredVm.all(definitions).isEmpty()
            && !started.getAndSet(true)) {
          repeat(this::readDefinitions, DEFINITION_INTERVAL);
          repeat(this::readPorts, PORT_INTERVAL);
        }
      });
    }
  }

  private void repeat(Consumer<PollInputs> task, Duration interval) {
    Runnable guarded =
        () -> {
          try {
            inputs.ifPresent(task);
          } catch (RuntimeException e) {
            LOG.error("Bug: cannot check the uplinks of the VMs", e);
          }
        };
    var _ = threads.scheduleWithFixedDelay(guarded, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void readDefinitions(PollInputs now) {
    if (++rounds % ROUNDS_PER_READ != 0 && readAt.equals(now.record().position())) {
      return;
    }
    readAt = now.record().position();
    ClusterUplinks cluster = ClusterUplinks.of(now.record());
    UplinkReport report = UplinkReport.EMPTY;
    Set<String> networks = new TreeSet<>();
    for (ConfiguredVm vm : ConfiguredVm.all(TypedVms.of(now.record()).resolve(now.definitions()))) {
      List<String> own =
          vm.definition()
              .map(definition -> valid(definition.hostInterfaces(root)))
              .orElse(attached.report().networksOf(vm.name()));
      report = report.withVm(vm.name(), own);
      networks.addAll(own);
      // The file of a VM may be readable only on the node that runs it.
      cluster
          .nodes()
          .values()
          .forEach(other -> networks.addAll(valid(other.networksOf(vm.name()))));
    }
    attached = new AttachedVms(report, networks);
  }

  private static List<String> valid(List<String> names) {
    return names.stream().filter(INTERFACE.asMatchPredicate()).distinct().sorted().toList();
  }

  private void readPorts(PollInputs now) {
    AttachedVms vms = attached;
    ClusterUplinks cluster = ClusterUplinks.of(now.record());
    UplinkReport states =
        sensor.read(vms.report(), vms.networks(), cluster, MonoClock.SYSTEM.now(), Instant.now());
    UplinkReport report =
        Optional.ofNullable(now.definitions().nodes().get(self))
            .flatMap(node -> sensor.bypass(node.links(), UplinkPolling::interfaceOf, cluster))
            .map(states::withBypass)
            .orElse(states);
    report
        .changesSince(published)
        .forEach((name, value) -> loop.accept(new CoreEvent.AttributeSet(name, value)));
    published = report;
  }

  /** Resolves no name, because the name server may be behind the lost uplink. */
  private static Optional<String> interfaceOf(String address) {
    try {
      return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)))
          .map(NetworkInterface::getName);
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
