package ha.daemon.runtime.agent;

import ha.agents.AgentResult;
import ha.agents.command.MonoClock;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.core.api.config.ClusterMounts;
import ha.core.controller.event.CoreEvent;
import ha.host.schedule.EvidencePublisher;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ToolEvidence;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.CannotRun;
import ha.model.vm.HostReport;
import ha.model.vm.StartObstacle;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reports the resources that this node {@linkplain CannotRun cannot run}, so that the planner
 * prefers other nodes. Thread-safe.
 */
final class Prerequisites {

  /** The interval between checks of a VM, or of another resource that cannot run. */
  private static final Duration RECHECK = Duration.ofSeconds(30);

  /** How long the result of a probe waits for the validation. */
  private static final Duration PROBE_DELAY = Duration.ofMillis(2500);

  /** Reports are part of the cluster state, so their number and length are limited. */
  private static final int MAX_REPORTS = 200;

  private static final int MAX_LENGTH = 300;

  /** Runs an agent's validation. */
  interface Validator {
    AgentResult validate(Need need) throws InterruptedException;
  }

  private final Validator validator;
  private final VmChecks vms;
  private final Executor threads;
  private final Consumer<CoreEvent> loop;

  /** The agent and parameters of each resource on this node, from its latest probe. */
  private final Map<ResourceId, Need> needs = new TreeMap<>();

  /**
   * The VMs that run on this node. They are not checked, because they can fail over only to other
   * nodes.
   */
  private final Set<ResourceId> runningVms = new TreeSet<>();

  /** The VMs whose first check has no result yet. */
  private final Set<ResourceId> unchecked = new TreeSet<>();

  /** The VMs whose check has had a result since the evidence was last complete. */
  private final Set<ResourceId> answered = new TreeSet<>();

  private final EvidencePublisher evidence;
  private final MonoClock clock;
  private boolean uncheckedReported;
  private final AtomicBoolean measurementQueued = new AtomicBoolean();
  private final Map<ResourceId, String> reported = new TreeMap<>();
  private final Map<ResourceId, Primitive> defined = new HashMap<>();
  private ClusterMounts mounts = ClusterMounts.NONE;
  private final PeriodicTask rechecks;

  Prerequisites(
      Validator validator,
      VmChecks vms,
      Executor threads,
      Consumer<CoreEvent> loop,
      TaskScheduler scheduler) {
    this.rechecks =
        scheduler.onRequest("prerequisites", TaskScheduler.Urgency.DEFERRABLE, this::recheck);
    this.evidence =
        new EvidencePublisher(ToolEvidence.VM_START, scheduler, InstantSource.system(), vms::set);
    this.clock = scheduler::now;
    this.vms = vms;
    this.validator = validator;
    this.threads = threads;
    this.loop = loop;
  }

  /**
   * Takes note of a finished operation. After a probe the resource is validated first, so that the
   * leader has the report before it starts the resource.
   *
   * @param report passes the result on; called once
   */
  void ended(PlannedAction.Operation action, AgentResult result, Runnable report) {
    Need need = new Need(action.base(), action.agent(), action.parameters(), action.environment());
    boolean probe = action.key().probes();
    if (probe) {
      remember(need);
    }
    if (result instanceof AgentResult.Ok && (probe || action.operation().equals("start"))) {
      withdraw(need.resource());
    }
    if (VmChecks.isVm(need)) {
      track(action, result);
    }
    // An OCF script reports missing software in its probe, and a second call would be expensive.
    if (probe
        && result instanceof AgentResult.NotRunning
        && !need.agent().standard().equals("ocf")) {
      var _ =
          CompletableFuture.runAsync(() -> check(need), threads)
              .orTimeout(PROBE_DELAY.toMillis(), TimeUnit.MILLISECONDS)
              .whenComplete((_, _) -> {
                reportUnchecked(need.resource());
                report.run();
              });
    } else {
      report.run();
    }
  }

  private synchronized void track(PlannedAction.Operation action, AgentResult result) {
    boolean ok = result instanceof AgentResult.Ok;
    if (result instanceof AgentResult.NotRunning || (ok && action.operation().equals("stop"))) {
      if (runningVms.remove(action.base())) {
        renewEvidence(action.base());
      }
    } else if (ok && List.of("start", "migrate_from", "monitor").contains(action.operation())) {
      runningVms.add(action.base());
      withdraw(action.base());
    }
    if (action.key().probes()
        && result instanceof AgentResult.NotRunning
        && !action.agent().standard().equals("ocf")) {
      unchecked.add(action.base());
    }
    if (action.key().probes() && measurementQueued.compareAndSet(false, true)) {
      threads.execute(this::measure);
    }
  }

  private void measure() {
    try {
      vms.round().measure(allVms());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      measurementQueued.set(false);
    }
  }

  /** Checks the resources of a preview. */
  List<Lack> preview(NodeNeeds asked, Validations validations) {
    List<Lack> lacks = validations.lacks(asked, vms.round());
    previewed(asked, lacks);
    return lacks;
  }

  /** Uses the findings of a preview, as far as they are about the active configuration. */
  synchronized void previewed(NodeNeeds asked, List<Lack> lacks) {
    // A duplicate may exist only in the previewed configuration.
    Map<ResourceId, List<Lack>> found =
        lacks.stream()
            .filter(lack -> !lack.is(StartObstacle.Cause.DUPLICATE))
            .collect(Collectors.groupingBy(Lack::resource));
    for (Need need : asked.needs()) {
      List<Lack> own = found.get(need.resource());
      if (own != null) {
        publish(need, own);
      } else if (reported.containsKey(need.resource()) && isCurrent(need)) {
        checkSoon(need.resource());
      }
    }
  }

  /** Validates the reported resources again, and all VMs that could fail over to this node. */
  void recheck() {
    MonoTime began = clock.now();
    VmChecks.CheckRound round = vms.round();
    try {
      boolean answers = round.measure(allVms());
      for (Need need : due()) {
        if (answers || !VmChecks.isVm(need)) {
          check(need, round);
        }
      }
      publishEvidence(answers, began);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    endRechecksIfUnused();
  }

  private synchronized void publishEvidence(boolean hypervisorAnswers, MonoTime began) {
    List<ResourceId> candidates =
        due().stream().filter(VmChecks::isVm).map(Need::resource).toList();
    boolean complete = hypervisorAnswers && answered.containsAll(candidates);
    if (complete || candidates.isEmpty()) {
      vms.set(HostReport.STALLED, Optional.empty());
    } else if (evidence.missed(began)) {
      vms.set(HostReport.STALLED, Optional.of("true"));
    }
    if (allVms().isEmpty()) {
      evidence.reset();
    } else if (complete) {
      answered.clear();
      evidence.completed();
    }
  }

  /** The earlier checks do not cover a VM that is new, has changed or has left this node. */
  private void renewEvidence(ResourceId vm) {
    if (!runningVms.contains(vm)) {
      answered.remove(vm);
      evidence.reset();
      rechecks.runSoon();
    }
  }

  /** Follows a new configuration. A changed resource is not probed again, so it is checked here. */
  synchronized void use(Definitions definitions) {
    Map<ResourceId, Primitive> before = new TreeMap<>(defined);
    defined.clear();
    definitions.primitives().forEach(primitive -> defined.put(primitive.id(), primitive));
    mounts = ClusterMounts.of(definitions);
    before.forEach(this::follow);
    List.copyOf(reported.keySet()).forEach(this::checkSoon);
  }

  private void follow(ResourceId id, Primitive old) {
    Primitive now = defined.get(id);
    if (now != null
        && now.agent().equals(old.agent())
        && now.parameters().equals(old.parameters())) {
      return;
    }
    withdraw(id);
    Need need = needs.remove(id);
    // With rules or inherited parameters, only the next probe shows the values for this node.
    if (need != null
        && now != null
        && need.parameters().equals(AttributeSet.withoutRule(old.parameters()))
        && now.parameters().stream().allMatch(set -> set.rule().isEmpty())) {
      var parameters = new TreeMap<>(AttributeSet.withoutRule(now.parameters()));
      remember(new Need(id, now.agent(), parameters, need.environment()));
      checkSoon(id);
    }
  }

  private void checkSoon(ResourceId id) {
    Need need = needs.get(id);
    if (need != null) {
      threads.execute(() -> check(need));
    }
  }

  private void check(Need need) {
    check(need, vms.round());
  }

  private void check(Need need, VmChecks.CheckRound round) {
    try {
      AgentResult result = validator.validate(need);
      if (result instanceof AgentResult.Ok || result instanceof AgentResult.Failed) {
        publish(need, Validations.lacks(need, result, round));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void publish(Need need, List<Lack> lacks) {
    ResourceId id = need.resource();
    if (!isCurrent(need) || runningVms.contains(id)) {
      return;
    }
    String all =
        lacks.stream()
            .filter(lack -> lack.prevents() && !mounts.provide(lack))
            .map(Lack::text)
            .collect(Collectors.joining("; "));
    String why = all.substring(0, Math.min(all.length(), MAX_LENGTH));
    if (why.isEmpty()) {
      if (lacks.stream().noneMatch(lack -> lack.is(StartObstacle.Cause.UNCHECKED))) {
        withdraw(id);
        answered.add(id);
      }
      return;
    }
    // The text of other agents may differ in each run, and every change is a log entry.
    boolean news =
        reported.containsKey(id)
            ? VmChecks.isVm(need) && !why.equals(reported.get(id))
            : reported.size() < MAX_REPORTS;
    if (news) {
      reported.put(id, why);
      rechecks.repeatEvery(RECHECK);
      loop.accept(new CoreEvent.AttributeSet(CannotRun.attribute(id), Optional.of(why)));
    }
    answered.add(id);
    checked(id);
  }

  /** A check that ends before the result of its probe is sent needs no log entry. */
  private synchronized void reportUnchecked(ResourceId id) {
    if (unchecked.contains(id) && !uncheckedReported) {
      uncheckedReported = true;
      loop.accept(new CoreEvent.AttributeSet(HostReport.UNCHECKED, Optional.of("true")));
    }
  }

  private void checked(ResourceId id) {
    if (unchecked.remove(id) && unchecked.isEmpty() && uncheckedReported) {
      uncheckedReported = false;
      loop.accept(new CoreEvent.AttributeSet(HostReport.UNCHECKED, Optional.empty()));
    }
  }

  private synchronized void withdraw(ResourceId id) {
    if (reported.remove(id) != null) {
      loop.accept(new CoreEvent.AttributeSet(CannotRun.attribute(id), Optional.empty()));
    }
    checked(id);
  }

  private synchronized void remember(Need need) {
    needs.put(need.resource(), need);
    if (VmChecks.isVm(need)) {
      rechecks.repeatEvery(RECHECK);
      renewEvidence(need.resource());
    }
  }

  /** The current agent input of a resource that has been probed on this node. */
  synchronized Optional<Need> need(ResourceId resource) {
    return Optional.ofNullable(needs.get(resource));
  }

  private synchronized List<Need> allVms() {
    return needs.values().stream().filter(VmChecks::isVm).toList();
  }

  private synchronized List<Need> due() {
    return needs.values().stream()
        .filter(need ->
            VmChecks.isVm(need)
                ? !runningVms.contains(need.resource())
                : reported.containsKey(need.resource()))
        .toList();
  }

  private boolean isCurrent(Need need) {
    Need known = needs.get(need.resource());
    return known != null
        && known.agent().equals(need.agent())
        && known.parameters().equals(need.parameters());
  }

  private synchronized void endRechecksIfUnused() {
    if (reported.isEmpty() && allVms().isEmpty()) {
      rechecks.stopRepeating();
    }
  }

  void close() {
    rechecks.cancel();
    evidence.close();
  }
}
