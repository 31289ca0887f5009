package ha.agents.libvirt;

import ha.agents.Observer;
import ha.agents.Tools;
import ha.agents.Watch;
import ha.agents.command.Command;
import ha.agents.command.Following;
import ha.agents.command.Pause;
import ha.agents.command.ProcessView;
import ha.agents.command.Signals;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Requests a monitor when a domain of one libvirt daemon changes. All domains share one {@code
 * virsh event} process. Events are lost while libvirtd is down and until virsh has reconnected, so
 * the QEMU processes are polled too. Thread-safe.
 */
final class DomainWatches {
  private static final Duration POLL = Duration.ofMillis(100);

  /** Older versions of virsh do not quote the name. */
  private static final Pattern EVENT = Pattern.compile(" for domain '?(.+?)'?: ");

  /** A signal to QEMU is reported as a host request. */
  private static final String GUEST_SHUTDOWN = "Shutdown Finished after guest request";

  private static final int POLLS_PER_FILE_CHECK = 10;

  private record WatchedDomain(
      String name,
      Set<Long> pids,
      Observer observer,
      AtomicBoolean poweredOff,
      BooleanSupplier modified) {}

  private final List<WatchedDomain> domains = new CopyOnWriteArrayList<>();
  private Watch shared = Watch.NONE;

  /** True if the guest has powered itself off since its watch began. */
  boolean hasPoweredOff(String name) {
    return domains.stream()
        .anyMatch(domain -> domain.name().equals(name) && domain.poweredOff().get());
  }

  /**
   * @param modified polled for changes that cause no event, such as an external snapshot
   */
  synchronized Watch add(
      Virsh virsh,
      String name,
      List<ProcessView> qemu,
      BooleanSupplier modified,
      Observer observer) {
    WatchedDomain domain =
        new WatchedDomain(
            name, ConcurrentHashMap.newKeySet(), observer, new AtomicBoolean(), modified);
    qemu.forEach(process -> domain.pids().add(process.pid()));
    if (domains.isEmpty()) {
      shared = start(virsh);
    }
    domains.add(domain);
    return () -> remove(domain);
  }

  private synchronized void remove(WatchedDomain domain) {
    if (domains.remove(domain) && domains.isEmpty()) {
      shared.close();
    }
  }

  private Watch start(Virsh virsh) {
    Command command =
        Command.of(virsh.commandLine("event", "--loop", "--event=lifecycle"), Tools.environment());
    Following events = virsh.call().commands().follow(command, this::onEvent);
    Thread poller = Thread.ofPlatform().daemon().name("qemu-exits").start(this::pollProcesses);
    return () -> {
      events.close();
      poller.interrupt();
    };
  }

  private void onEvent(String line) {
    Matcher event = EVENT.matcher(line);
    if (event.find()) {
      String change = line.substring(event.end()).strip();
      domains.stream()
          .filter(domain -> domain.name().equals(event.group(1)))
          .forEach(domain -> {
            if (change.equals(GUEST_SHUTDOWN) || change.startsWith("Resumed")) {
              domain.poweredOff().set(change.equals(GUEST_SHUTDOWN));
            }
            domain.observer().changed();
          });
    }
  }

  private void pollProcesses() {
    try {
      for (long round = 1; ; round++) {
        Pause.of(POLL);
        for (WatchedDomain domain : domains) {
          if (domain.pids().removeIf(pid -> !Signals.exists(pid))
              || (round % POLLS_PER_FILE_CHECK == 0 && domain.modified().getAsBoolean())) {
            domain.observer().changed();
          }
        }
      }
    } catch (InterruptedException e) {
      // The last watch was closed.
    }
  }
}
