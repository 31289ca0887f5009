package ha.daemon.runtime.agent;

import ha.agents.guest.StartCheck;
import ha.agents.vm.CheckedHost;
import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds.Need;
import ha.core.controller.event.CoreEvent;
import ha.model.ResourceId;
import ha.model.snapshot.GuestDigest;
import ha.model.system.TextFile;
import ha.model.vm.HostReport;
import ha.model.vm.HypervisorType;
import ha.model.vm.StartObstacle;
import ha.policy.facts.ReportedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the {@link StartCheck} for this node's VMs, and publishes the {@link HostReport}.
 * Thread-safe.
 */
final class VmChecks {
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

  /** The dry runs are repeated after this many measurements, which is about an hour. */
  private static final int DRY_RUN_ROUNDS = 120;

  /** Each report is a log entry, so a change of less than this fraction is not reported. */
  private static final int MEMORY_STEPS = 50;

  private static final long MAX_HOST_RESERVE_BYTES = 1L << 30;

  private final HostQueries queries;
  private final Path scratch;
  private final Function<Need, Optional<String>> typed;
  private final Consumer<CoreEvent> loop;
  private final Set<String> accepted = ConcurrentHashMap.newKeySet();
  private final Map<String, String> published = new HashMap<>();
  private int rounds;

  /** {@code typed} renders the definition of a VM that has none among its parameters. */
  VmChecks(
      CheckedHost host,
      Path scratch,
      Function<Need, Optional<String>> typed,
      Consumer<CoreEvent> loop) {
    this.queries = new HostQueries(host, QUERY_TIMEOUT);
    this.scratch = scratch;
    this.typed = typed;
    this.loop = loop;
  }

  static boolean isVm(Need need) {
    return GuestDigest.appliesTo(need.agent());
  }

  CheckRound round() {
    return new CheckRound();
  }

  /** Checks that share one query of the hypervisor's state. */
  final class CheckRound {
    private final Map<String, StartCheck> checks = new ConcurrentHashMap<>();
    private final Map<String, ResourceId> owners = new ConcurrentHashMap<>();

    /**
     * Empty for other resources, and for a definition that cannot be read, which the agent reports.
     */
    List<Lack> lacks(Need need) throws InterruptedException {
      Optional<VmDefinition> vm = isVm(need) ? definition(need) : Optional.empty();
      if (vm.isEmpty()) {
        return List.of();
      }
      List<StartObstacle> found = new ArrayList<>();
      vm.get()
          .uuid()
          .map(uuid -> owners.putIfAbsent(uuid, need.resource()))
          .ifPresent(other ->
              found.add(
                  new StartObstacle(
                      StartObstacle.Cause.DUPLICATE,
                      "",
                      "it has the same UUID as "
                          + other
                          + "; give the copy a new UUID from uuidgen")));
      found.addAll(
          check(need)
              .obstacles(
                  type(need), vm.get(), !"false".equals(need.parameters().get("check-memory"))));
      return found.stream().map(obstacle -> Lack.of(need.resource(), obstacle)).toList();
    }

    /** False if the hypervisor does not answer. Its memory is then reported as unknown. */
    boolean measure(List<Need> vms) throws InterruptedException {
      if (vms.isEmpty()) {
        publish(Optional.empty(), 0);
        return true;
      }
      try {
        HypervisorState state = check(vms.getFirst()).state(type(vms.getFirst()));
        long used = 0;
        for (Need vm : vms) {
          Optional<VmDefinition> definition = definition(vm);
          set(
              HostReport.hostDevice(vm.resource()),
              definition.filter(VmDefinition::needsHostDevice).map(_ -> "true"));
          long bytes = definition.map(VmDefinition::memoryBytes).orElse(0L);
          if (state
              .domains()
              .contains(vm.parameters().getOrDefault("name", vm.resource().base()))) {
            used += bytes;
          } else if (bytes > 0) {
            // No monitor runs here that would report a changed size.
            loop.accept(
                new CoreEvent.AttributeSet(
                    HostReport.utilization(ReportedMemory.KIND, vm.resource()),
                    Optional.of(Long.toString(bytes))));
          }
        }
        publish(Optional.of(state), used);
        return true;
      } catch (IOException e) {
        publish(Optional.empty(), 0);
        return e instanceof HostQueries.QueryFailed;
      }
    }

    private StartCheck check(Need need) {
      String uri = need.parameters().getOrDefault("connection", GuestDigest.DEFAULT_CONNECTION);
      return checks.computeIfAbsent(
          need.agent() + " " + uri, _ -> new StartCheck(queries, uri, scratch, accepted));
    }
  }

  private synchronized void publish(Optional<HypervisorState> state, long usedBytes) {
    if (++rounds % DRY_RUN_ROUNDS == 0) {
      accepted.clear();
    }
    set(HostReport.UUID, state.flatMap(HypervisorState::uuid));
    set(
        HostReport.MEMORY,
        state
            .filter(host -> host.totalBytes() > 0)
            .map(host -> Long.toString(capacityMib(host, usedBytes))));
  }

  /** Memory that a guest has not touched yet still looks free, so the total is a second limit. */
  private long capacityMib(HypervisorState host, long usedBytes) {
    long reserve = Math.min(MAX_HOST_RESERVE_BYTES, host.totalBytes() / 10);
    long mib = Math.min(host.totalBytes() - reserve, host.freeBytes() + usedBytes) >> 20;
    return HostReport.memoryMib(published)
        .filter(old -> Math.abs(old - mib) < mib / MEMORY_STEPS)
        .orElse(mib);
  }

  /** Sets or removes an attribute of this node, unless it is unchanged. */
  synchronized void set(String name, Optional<String> value) {
    if (!value.equals(Optional.ofNullable(published.get(name)))) {
      value.ifPresentOrElse(text -> published.put(name, text), () -> published.remove(name));
      loop.accept(new CoreEvent.AttributeSet(name, value));
    }
  }

  private Optional<VmDefinition> definition(Need need) {
    String file = need.parameters().get(VmParameters.CONFIG);
    try {
      Optional<String> text =
          file != null
              ? Optional.of(TextFile.readAny(Path.of(file)))
              : Optional.ofNullable(need.parameters().get(VmParameters.DEFINITION))
                  .or(() -> typed.apply(need));
      return text.map(found -> StartCheck.parse(type(need), found));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static HypervisorType type(Need need) {
    return need.agent().type().equals(HypervisorType.XEN_AGENT)
        ? HypervisorType.XEN
        : HypervisorType.KVM;
  }
}
