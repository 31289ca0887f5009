package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.ClusterView;
import ha.agents.ToolRun;
import ha.agents.command.ProcessView;
import ha.agents.vm.TypedGuest;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a hung guest counts as failed. The cluster then restarts it like any failed
 * resource, so maintenance mode and {@code on-fail} apply.
 */
final class HungGuests {
  private static final String TIMEOUT = "hang-timeout";
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_RESTARTS_PER_HOUR = 3;

  /** Otherwise a timeout that is a multiple of the monitor interval could take one more round. */
  private static final Duration JITTER = Duration.ofMillis(500);

  /** Since when a guest has been unresponsive, with this number of disk requests. */
  private record Unresponsive(MonoTime since, long requests) {}

  /** The state of one guest. It needs no lock, because a resource runs one operation at a time. */
  private static final class WatchedGuest {
    Optional<Unresponsive> silence = Optional.empty();
    boolean failed;
    final List<MonoTime> restarts = new ArrayList<>();
  }

  private final Map<ResourceId, WatchedGuest> guests = new ConcurrentHashMap<>();
  private final StorageStall storage;
  private final ClusterView cluster;

  HungGuests(StorageStall storage, ClusterView cluster) {
    this.cluster = cluster;
    this.storage = storage;
  }

  static Optional<String> problem(AgentCall call) {
    return call.parameter(TIMEOUT).isPresent() && timeout(call).isEmpty()
        ? Optional.of("parameter 'hang-timeout': expected a duration of at least 30s, such as 2min")
        : Optional.empty();
  }

  private static Optional<Duration> timeout(AgentCall call) {
    return call.parameter(TIMEOUT)
        .flatMap(Durations::readAny)
        .filter(timeout -> timeout.compareTo(MIN_TIMEOUT) >= 0);
  }

  /** The monitor result of a domain that libvirt reports as running. */
  AgentResult checkRunning(AgentCall call, String uuid, List<ProcessView> qemu)
      throws InterruptedException {
    Optional<Duration> timeout = timeout(call);
    Virsh virsh = Virsh.local(call);
    WatchedGuest guest = guest(call);
    Optional<Unresponsive> earlier = guest.silence;
    clear(call);
    if (timeout.isEmpty()
        || call.interval().isZero()
        || new TypedGuest(call, cluster).mayBeFrozen()
        || !isUnresponsive(virsh, uuid)) {
      return AgentResult.OK;
    }
    String symptom = "the guest agent does not respond";
    Optional<String> stall = storage.cause(call, qemu);
    if (stall.isPresent()) {
      return notRestarted(symptom, stall.get());
    }
    MonoTime now = call.clock().now();
    guest.silence =
        virsh
            .read(virsh.driver().diskRequests(uuid))
            .map(requests ->
                earlier
                    .filter(silence -> silence.requests() == requests)
                    .orElseGet(() -> new Unresponsive(now, requests)));
    return guest
            .silence
            .filter(s -> !now.plus(JITTER).before(s.since().plus(timeout.get())))
            .isPresent()
        ? fail(call, symptom + ", and the guest has stopped using its disks")
        : new Ok(true, symptom);
  }

  /** The monitor result of a domain that its watchdog has paused. */
  AgentResult checkWatchdog(AgentCall call, List<ProcessView> qemu) throws InterruptedException {
    clear(call);
    String symptom = "the guest's watchdog has expired and has paused the domain";
    return storage
        .cause(call, qemu)
        .map(stall -> notRestarted(symptom, stall))
        .orElseGet(() -> fail(call, symptom));
  }

  /** Discards the signs of a hang, because the domain is in a state that explains them. */
  void clear(AgentCall call) {
    WatchedGuest guest = guest(call);
    guest.silence = Optional.empty();
    guest.failed = false;
  }

  /** Records a stop. Returns true if the guest is hung, and therefore cannot shut down. */
  boolean stopping(AgentCall call) {
    WatchedGuest guest = guest(call);
    boolean hung = guest.failed;
    if (hung) {
      guest.restarts.add(call.clock().now());
    }
    clear(call);
    return hung;
  }

  private static boolean isUnresponsive(Virsh virsh, String uuid) throws InterruptedException {
    // A virsh that is too slow to answer is no evidence against the guest.
    if (!(virsh.pingGuestAgent(uuid) instanceof ToolRun.Answer.Exited ping) || ping.ok()) {
      return false;
    }
    return virsh.read(virsh.driver().isAgentConnected(uuid)).orElse(false);
  }

  private AgentResult fail(AgentCall call, String symptom) {
    WatchedGuest guest = guest(call);
    MonoTime now = call.clock().now();
    guest.restarts.removeIf(at -> !now.before(at.plus(Duration.ofHours(1))));
    if (guest.restarts.size() >= MAX_RESTARTS_PER_HOUR) {
      return notRestarted(
          symptom, "it has already hung " + MAX_RESTARTS_PER_HOUR + " times in the last hour");
    }
    guest.failed = true;
    return AgentResult.failed("the guest is hung: " + symptom);
  }

  private static AgentResult notRestarted(String symptom, String reason) {
    return new Ok(true, symptom + "; the VM is not restarted now, because " + reason);
  }

  private WatchedGuest guest(AgentCall call) {
    return guests.computeIfAbsent(call.resource(), _ -> new WatchedGuest());
  }
}
