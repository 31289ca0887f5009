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

  private record WatchedDomain(String name, Set<Long> pids, Observer observer) {}

  private final List<WatchedDomain> domains = new CopyOnWriteArrayList<>();
  private Watch shared = Watch.NONE;

  synchronized Watch add(Virsh virsh, String name, List<ProcessView> qemu, Observer observer) {
    WatchedDomain domain = new WatchedDomain(name, ConcurrentHashMap.newKeySet(), observer);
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
      domains.stream()
          .filter(domain -> domain.name().equals(event.group(1)))
          .forEach(domain -> domain.observer().changed());
    }
  }

  private void pollProcesses() {
    try {
      while (true) {
        Pause.of(POLL);
        for (WatchedDomain domain : domains) {
          if (domain.pids().removeIf(pid -> !Signals.exists(pid))) {
            domain.observer().changed();
          }
        }
      }
    } catch (InterruptedException e) {
      // The last watch was closed.
    }
  }
}
