package ha.storage.host;

import ha.host.nft.GuardedPort;
import ha.host.nft.NftDriver;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps the storage and migration ports closed on all interfaces except that of their link, and the
 * screens of Xen guests closed to other users than root. The rules stay when the daemon exits,
 * because the replicas may continue. They are compared with the kernel's every minute, because the
 * reload of a firewall can delete them.
 */
public final class PortFilter {
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

  /** Shorter than the interval, so that a run that is a little early counts. */
  private static final Duration RECHECK = Duration.ofSeconds(50);

  private final NodeName self;
  private final StorageHost host;
  private final StorageTools tools;
  private final DaemonTasks tasks;
  private final Consumer<Optional<String>> report;
  private volatile MonoTime nextPass;
  private volatile TableRules attempted = TableRules.NONE;

  /** The first revision in which this daemon has seen a resource with a port. */
  private volatile long usedSince = Long.MAX_VALUE;

  private record TableRules(List<GuardedPort> ports, boolean screens) {
    static final TableRules NONE = new TableRules(List.of(), false);

    boolean exist() {
      return screens || !ports.isEmpty();
    }
  }

  // Used by one pass at a time.
  private MonoTime nextCheck;
  private Set<String> manualNames = Set.of();
  private List<GuardedPort> manual = List.of();

  /** The table as nft has printed it after the last change; empty if that change has failed. */
  private Optional<String> listing = Optional.empty();

  /** {@code report} gets the reason why the rules are missing, or empty. */
  public PortFilter(
      NodeName self, StorageHost host, DaemonTasks tasks, Consumer<Optional<String>> report) {
    this.self = self;
    this.host = host;
    this.tools = new StorageTools(host);
    this.tasks = tasks;
    this.report = report;
    this.nextPass = tasks.now();
    this.nextCheck = nextPass;
  }

  /** The task needs no quorum, so that the rules exist before the first replica starts. */
  public void schedule() {
    tasks.onChange(this::noteUse);
    PeriodicTask task =
        tasks.repeatWhile("port-filter", MAX_INTERVAL, Urgency.URGENT, this::isNeeded, this::run);
    tasks.onChange((before, after) -> {
      if (isNeeded(after) && !after.record().position().equals(before.record().position())) {
        task.runAfter(nextPass.since(tasks.now()));
      }
    });
  }

  /** The configuration is searched once for each revision, because this runs on the core thread. */
  private void noteUse(CoreSnapshot before, CoreSnapshot after) {
    if (after.revision() < usedSince
        && (before.revision() != after.revision() || before.definitions().isEmpty())
        && after.definitions().filter(GuardedPorts::mayExistIn).isPresent()) {
      usedSince = after.revision();
    }
  }

  private boolean isNeeded(CoreSnapshot state) {
    return state.revision() >= usedSince
        || !state.record().volumes().isEmpty()
        || attempted.exist();
  }

  private void run(CoreSnapshot state) throws InterruptedException {
    nextPass = tasks.now().plus(MIN_INTERVAL);
    boolean due = !tasks.now().before(nextCheck);
    if (due) {
      nextCheck = tasks.now().plus(RECHECK);
    }
    try {
      var ports = new GuardedPorts(self, host, state);
      var wanted = new TableRules(wanted(ports, due), ports.hasScreens());
      if (!wanted.equals(attempted) || (due && wanted.exist() && !isIntact())) {
        apply(wanted);
      } else if (due) {
        report.accept(Optional.empty());
      }
    } catch (IOException e) {
      report.accept(Optional.of(String.valueOf(e.getMessage())));
    }
  }

  private List<GuardedPort> wanted(GuardedPorts ports, boolean due)
      throws IOException, InterruptedException {
    Set<String> names = ports.manualResources();
    if (due || !names.equals(manualNames)) {
      manualNames = names;
      try {
        manual = ports.manual();
      } catch (IOException e) {
        // The last ports stay. The status has its own problem for a drbdadm that fails.
      }
    }
    List<GuardedPort> wanted = new ArrayList<>(ports.configured());
    wanted.addAll(manual);
    // A port without a carrier can lose its address, so existing rules stay without it.
    return !attempted.ports().isEmpty() || isAnyLocal(wanted) ? wanted : List.of();
  }

  private boolean isAnyLocal(List<GuardedPort> ports) throws IOException {
    for (GuardedPort port : ports) {
      if (host.hasAddress(port.address().getHostAddress())) {
        return true;
      }
    }
    return false;
  }

  private boolean isIntact() throws InterruptedException {
    try {
      return listing.isPresent() && listing.get().equals(tools.query(NftDriver.table()));
    } catch (IOException e) {
      return false;
    }
  }

  private void apply(TableRules wanted) throws IOException, InterruptedException {
    attempted = wanted;
    listing = Optional.empty();
    tools.run(NftDriver.replaceTable(wanted.ports(), wanted.screens()));
    if (wanted.exist()) {
      listing = Optional.of(tools.query(NftDriver.table()));
    }
    report.accept(Optional.empty());
  }
}
