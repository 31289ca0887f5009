package ha.vm.usage;

import ha.api.Refusal;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.vm.query.VmQueries;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks up the guests' IP addresses only while someone asks for them, because each needs a process.
 * Thread-safe.
 */
public final class GuestAddresses {
  private static final Duration MAX_AGE = Duration.ofMinutes(2);

  private final VmQueries queries;
  private final DaemonTasks tasks;
  private final PeriodicTask lookup;
  private final Map<ResourceId, KnownAddresses> known = new ConcurrentHashMap<>();
  private volatile List<ResourceId> wanted = List.of();

  private record KnownAddresses(List<String> addresses, MonoTime expires) {}

  public GuestAddresses(VmQueries queries, DaemonTasks tasks) {
    this.queries = queries;
    this.tasks = tasks;
    lookup = tasks.onRequest("guest-addresses", Urgency.DEFERRABLE, this::lookUp);
  }

  List<String> of(ResourceId vm) {
    return Optional.ofNullable(known.get(vm)).map(KnownAddresses::addresses).orElse(List.of());
  }

  /** Does not block. */
  void refresh(List<ResourceId> running) {
    wanted = running;
    known.keySet().retainAll(running);
    lookup.runSoon();
  }

  private void lookUp() throws InterruptedException {
    for (ResourceId vm : wanted) {
      if (Optional.ofNullable(known.get(vm))
          .filter(old -> tasks.now().before(old.expires()))
          .isEmpty()) {
        known.put(vm, new KnownAddresses(ask(vm), tasks.now().plus(MAX_AGE)));
      }
    }
  }

  private List<String> ask(ResourceId vm) throws InterruptedException {
    try {
      return queries.guest(vm).addresses();
    } catch (Refusal | IOException e) {
      return List.of();
    }
  }
}
