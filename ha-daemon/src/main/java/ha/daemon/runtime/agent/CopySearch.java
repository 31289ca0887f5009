package ha.daemon.runtime.agent;

import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.agents.guest.ConfiguredVm;
import ha.api.NodeNeeds.Need;
import ha.host.libvirt.LibvirtDriver;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.host.view.GuestList;
import ha.host.view.HostView;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.GuestDigest;
import ha.model.snapshot.OcfExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Looks for resources that run on this node although the cluster knows them as stopped here (safety
 * rule S1). The agent of a VM is called only if its hypervisor lists the domain. Thread-safe.
 */
final class CopySearch implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The key of Xen among the connections of libvirt. */
  private static final String XEN = "";

  /**
   * This node's side of a search.
   *
   * @param needs the agent input of a resource
   * @param probes queues a probe that reports only an active resource
   */
  record SearchedNode(
      NodeName name,
      HostView view,
      Commands commands,
      Function<ResourceId, Optional<Need>> needs,
      Consumer<PlannedAction.Operation> probes) {}

  private final SearchedNode node;
  private final DaemonTasks tasks;
  private final PeriodicTask guests;
  private final Set<ResourceId> stopped = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final Map<String, Following> streams = new TreeMap<>();
  private boolean closed;

  CopySearch(SearchedNode node, DaemonTasks tasks) {
    this.node = node;
    this.tasks = tasks;
    guests =
        tasks.repeatWhile(
            "second-vms", INTERVAL, Urgency.URGENT, CopySearch::applies, this::searchGuests);
    tasks.repeatWhile(
        "second-services", INTERVAL, Urgency.DEFERRABLE, CopySearch::applies, this::searchServices);
  }

  /** A leader of the previous release cannot read a finding. */
  private static boolean applies(CoreSnapshot state) {
    return state.mayAct() && state.format() >= Build.NEWEST;
  }

  /** A start, a migration or any other operation may activate the resource here. */
  void mayRun(ResourceId resource) {
    stopped.remove(resource);
  }

  void ended(PlannedAction.Operation action, AgentResult result) {
    boolean isStopped =
        action.key().probes()
            ? result instanceof AgentResult.NotRunning
            : action.operation().equals("stop") && result instanceof AgentResult.Ok;
    if (isStopped && stopped.add(action.resource()) && needsStream(action)) {
      guests.runSoon();
    }
  }

  private synchronized boolean needsStream(PlannedAction.Operation action) {
    return streams.isEmpty() && GuestDigest.appliesTo(action.agent());
  }

  private List<Primitive> candidates(CoreSnapshot state, boolean vms) {
    return ExclusiveResources.managedNow(state, node.name()).stream()
        .filter(one -> GuestDigest.appliesTo(one.agent()) == vms && stopped.contains(one.id()))
        .toList();
  }

  private void searchServices(CoreSnapshot state) {
    candidates(state, false).forEach(service -> probe(service.id()));
  }

  private void searchGuests(CoreSnapshot state) throws InterruptedException {
    Map<String, List<ConfiguredVm>> byHypervisor =
        candidates(state, true).stream()
            .map(ConfiguredVm::new)
            .collect(Collectors.groupingBy(vm -> vm.isXen() ? XEN : vm.libvirtUri()));
    follow(byHypervisor.keySet());
    for (Map.Entry<String, List<ConfiguredVm>> group : byHypervisor.entrySet()) {
      List<String> names = list(group.getKey()).names(node.commands(), tasks.now().plus(TIMEOUT));
      group.getValue().stream()
          .filter(vm -> names.contains(vm.domainName()))
          .forEach(vm -> probe(vm.name()));
    }
  }

  /** An event finds a copy before its guest has mounted a disk. */
  private synchronized void follow(Set<String> hypervisors) {
    for (String key : List.copyOf(streams.keySet())) {
      if (!hypervisors.contains(key)) {
        Optional.ofNullable(streams.remove(key)).ifPresent(Following::close);
      }
    }
    for (String key : hypervisors) {
      if (!closed && !streams.containsKey(key)) {
        streams.put(key, list(key).onStart(node.commands(), guests::runSoon));
      }
    }
  }

  private GuestList list(String hypervisor) {
    return hypervisor.equals(XEN)
        ? node.view().xenGuests()
        : node.view().libvirtGuests(new LibvirtDriver(hypervisor));
  }

  private void probe(ResourceId resource) {
    node.needs()
        .apply(resource)
        .filter(_ -> stopped.contains(resource))
        .map(need -> probeOf(need, node.name()))
        .ifPresent(node.probes());
  }

  static PlannedAction.Operation probeOf(Need need, NodeName node) {
    return new PlannedAction.Operation(
        need.resource(),
        need.resource(),
        need.agent(),
        Operation.MONITOR.wireName(),
        node,
        Duration.ZERO,
        TIMEOUT,
        false,
        OcfExitCode.NOT_RUNNING,
        need.parameters(),
        new TreeMap<>(),
        need.environment(),
        Optional.empty(),
        Optional.empty(),
        0,
        false,
        Reason.of("probe", "searching for a second copy"));
  }

  @Override
  public synchronized void close() {
    closed = true;
    follow(Set.of());
  }
}
