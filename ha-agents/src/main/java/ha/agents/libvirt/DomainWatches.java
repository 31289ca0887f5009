package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.MonitorRounds;
import ha.agents.Observer;
import ha.agents.Watch;
import ha.agents.command.Following;
import ha.agents.command.ProcessExits;
import ha.agents.command.ProcessView;
import ha.host.libvirt.DomainStats;
import ha.host.libvirt.LifecycleEvent;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler;
import ha.host.view.ToolView;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The libvirt agent's use of the host view. Events are lost while libvirtd is down and until virsh
 * has reconnected, so the QEMU processes are watched too. Thread-safe.
 */
final class DomainWatches {
  private static final Logger LOG = LoggerFactory.getLogger(DomainWatches.class);
  private static final Duration FILE_CHECK = Duration.ofSeconds(1);

  /**
   * A query that waits for a hung QEMU occupies one of libvirtd's few threads until QEMU answers.
   */
  private static final Duration COUNTER_PAUSE = Duration.ofMinutes(10);

  private record WatchedDomain(
      String name, AtomicBoolean poweredOff, BooleanSupplier modified, Runnable changed) {
    boolean isConcernedBy(String line) {
      Optional<LifecycleEvent> own =
          LifecycleEvent.parse(line).filter(event -> event.domain().equals(name));
      own.filter(event -> event.isGuestPowerOff() || event.isResume())
          .ifPresent(event -> poweredOff.set(event.isGuestPowerOff()));
      return own.isPresent();
    }
  }

  private final ToolView<Map<String, DomainStats>> view;
  private final List<WatchedDomain> domains = new CopyOnWriteArrayList<>();
  private final PeriodicTask fileCheck =
      TaskScheduler.shared()
          .onRequest("domain-files", TaskScheduler.Urgency.URGENT, this::checkFiles);
  private volatile Optional<MonoTime> noCountersUntil = Optional.empty();

  DomainWatches(ToolView<Map<String, DomainStats>> view) {
    this.view = view;
  }

  /** True if the guest has powered itself off since its watch began. */
  boolean hasPoweredOff(String name) {
    return domains.stream()
        .anyMatch(domain -> domain.name().equals(name) && domain.poweredOff().get());
  }

  /**
   * True if a recurring monitor can rely on the view. Otherwise it must ask libvirt about its
   * domain.
   */
  boolean isStillRunning(Virsh virsh, String name) throws InterruptedException {
    AgentCall call = virsh.call();
    if (!MonitorRounds.includes(call) || !view.wasQuiet(call.resource())) {
      return false;
    }
    boolean withCounters = noCountersUntil.filter(call.clock().now()::before).isEmpty();
    try {
      return view.read(
              MonitorRounds.of(call, call.share(6, Virsh.LOCAL_RESPONSE_TIMEOUT)),
              virsh.driver().allStats(withCounters))
          .map(all -> all.get(name))
          .filter(DomainStats::running)
          .isPresent();
    } catch (TimeoutException e) {
      if (withCounters) {
        LOG.warn("libvirt did not report the load of the VMs in time; a QEMU process may hang");
      }
      noCountersUntil = Optional.of(call.clock().now().plus(COUNTER_PAUSE));
      return false;
    }
  }

  /**
   * @param modified polled for changes that cause no event, such as an external snapshot
   */
  Watch add(
      AgentCall call,
      String name,
      List<ProcessView> qemu,
      BooleanSupplier modified,
      Observer observer) {
    ResourceId resource = call.resource();
    WatchedDomain domain =
        new WatchedDomain(
            name,
            new AtomicBoolean(),
            modified,
            () -> {
              view.outdate(resource, true);
              observer.changed();
            });
    synchronized (this) {
      domains.add(domain);
      fileCheck.repeatEvery(FILE_CHECK);
    }
    Following events =
        view.watch(resource, call.commands(), domain::isConcernedBy, observer::changed);
    qemu.forEach(process -> ProcessExits.afterExit(process.pid(), () -> exited(domain)));
    return () -> {
      events.close();
      remove(domain);
    };
  }

  private synchronized void remove(WatchedDomain domain) {
    if (domains.remove(domain) && domains.isEmpty()) {
      fileCheck.stopRepeating();
    }
  }

  private void exited(WatchedDomain domain) {
    if (domains.contains(domain)) {
      domain.changed().run();
    }
  }

  private void checkFiles() {
    for (WatchedDomain domain : domains) {
      if (domain.modified().getAsBoolean()) {
        domain.changed().run();
      }
    }
  }
}
