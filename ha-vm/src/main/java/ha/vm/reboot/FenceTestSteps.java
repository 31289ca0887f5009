package ha.vm.reboot;

import ha.api.FenceChecks;
import ha.api.NodeStatus;
import ha.api.Refusal;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.jobs.MovePlanner;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.job.PatchDetail;
import ha.model.job.PatchDetail.TestedLevel;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The leader's steps that fence an emptied server, to see that a fencing level works. */
public record FenceTestSteps(LeaderStep step) {
  /** Lets the command end, whose terminal is on the server. */
  private static final Duration NOTICE = Duration.ofSeconds(30);

  /** A server reports the result within seconds after it has rejoined. */
  private static final Duration REPORT = Duration.ofMinutes(2);

  static final LeaderHandlers<FenceTestSteps> HANDLERS =
      new LeaderHandlers<FenceTestSteps>(FenceTestSteps::new)
          .until(JobAction.ANNOUNCE_FENCE_TEST, s -> s.waits().hasWaited(NOTICE))
          .when(JobAction.PREPARE_FENCE_TEST, FenceTestSteps::isReady, FenceTestSteps::standby)
          .until(JobAction.WAIT_UNTIL_EMPTY, FenceTestSteps::isEmpty)
          .on(JobAction.TEST_FENCE, FenceTestSteps::fence)
          .when(JobAction.WAIT_FOR_FENCE_PROOF, FenceTestSteps::isProven, FenceTestSteps::resume);

  /** The working levels of the server that have never been seen to fence it. */
  public static List<TestedLevel> untested(JobContext context, NodeName node) {
    return context.supports(OperatorOverride.FenceWanted.LEVEL_FORMAT)
        ? context.moves().fenceChecks(node).untestedLevels().stream()
            .map(level -> new TestedLevel(node, level))
            .toList()
        : List.of();
  }

  static List<JobStep> steps(NodeName node) {
    return List.of(
        JobStep.ofServer(JobAction.PREPARE_FENCE_TEST, node),
        JobStep.ofServer(JobAction.WAIT_UNTIL_EMPTY, node),
        JobStep.ofServer(JobAction.FLUSH_FILES, node, node),
        JobStep.ofServer(JobAction.TEST_FENCE, node),
        JobStep.ofServer(JobAction.WAIT_FOR_FENCE_PROOF, node));
  }

  /** Refuses if a watchdog of the server has failed since the time. */
  public static void requireNoFailedWatchdog(JobContext context, NodeName node, Instant since)
      throws Refusal {
    FenceChecks checks = context.moves().fenceChecks(node);
    for (FenceChecks.Check check : checks.checks()) {
      if (checks.hasFailedWatchdog(check.level())
          && checks.lastTest(check.level()).filter(at -> at.isAfter(since)).isPresent()) {
        throw LeaderStep.failure(checks.failedWatchdogText());
      }
    }
  }

  private ServerWaits waits() {
    return ServerWaits.of(step);
  }

  private JobContext context() {
    return step.context();
  }

  private NodeName server() {
    return waits().server();
  }

  private FenceChecks checks() {
    return context().moves().fenceChecks(server());
  }

  private int level() {
    Job job = step.job();
    long done =
        job.plan().steps().stream()
            .limit(job.position())
            .filter(one -> one.action() == JobAction.WAIT_FOR_FENCE_PROOF)
            .count();
    return PatchDetail.of(job.plan()).orElseThrow().fenceTests().get((int) done).level();
  }

  /** A new server may have no replicas yet, so only a job that drains needs full redundancy. */
  private boolean isReady() throws Refusal {
    if (step.job().plan().steps().stream().anyMatch(s -> s.action() == JobAction.DRAIN_NODE)) {
      return new PatchGate(waits()).isOpen(this::requireSafe);
    }
    return waits().isIdleAnd(this::requireSafe);
  }

  private void requireSafe() throws Refusal {
    for (NodeName node : context().definitions().servers()) {
      if (!context().members().contains(node)) {
        throw MovePlanner.notRedundant(node + " is offline");
      }
    }
    if (context().isOnStandby(server())) {
      throw MovePlanner.notRedundant(server() + " is in standby");
    } else if (waits().redundancy().placement().containsValue(server())) {
      throw LeaderStep.failure(server() + " runs a VM, so its fencing was not tested");
    }
    for (Map.Entry<String, ReplicaSet> volume : context().replicas().entrySet()) {
      if (volume.getValue().on(server()).isPresent()
          && !volume.getValue().survivesLossOf(server())) {
        throw MovePlanner.notRedundant(volume.getKey() + " needs its replica on " + server());
      }
    }
    if (!checks().isWorking(level())) {
      throw LeaderStep.failure(failure());
    }
  }

  private List<LedgerEntry> standby() {
    return List.of(
        set(new OperatorOverride.Standby(server(), Optional.empty(), Optional.of(true))));
  }

  private LedgerEntry set(OperatorOverride override) {
    Job job = step.job();
    return new LedgerEntry.OverrideSet(
        context().at(), override, job.author(), job.label(), Optional.of(job.id()));
  }

  private Optional<ResourceId> stillActive() {
    return context().definitions().primitives().stream()
        .map(ResourceDefinition::id)
        .filter(id -> context().state().apply(id, server()) != ResourceStatus.State.STOPPED)
        .findFirst();
  }

  private boolean isEmpty() throws Refusal {
    Optional<ResourceId> active = stillActive();
    if (active.isPresent() && step.hasGivenUp()) {
      throw LeaderStep.failure(
          "%s is still active on %s; run: hactl explain %1$s".formatted(active.get(), server()));
    }
    return active.isEmpty() && context().settled();
  }

  private List<LedgerEntry> fence() throws Refusal {
    if (!context().members().containsAll(context().definitions().servers())
        || !context().isOnStandby(server())
        || stillActive().isPresent()) {
      throw LeaderStep.failure("the cluster has changed, so " + server() + " was not fenced");
    }
    return List.of(
        set(
            new OperatorOverride.FenceWanted(
                    server(),
                    Optional.of(context().record().node(server()).incarnation()),
                    FenceMode.REBOOT,
                    Optional.of(context().at().plus(OperatorOverride.FenceWanted.DEADLINE)))
                .asTest(Optional.of(level()))));
  }

  private boolean isProven() throws Refusal {
    FenceChecks checks = checks();
    if (checks.hasFailedWatchdog(level())) {
      throw LeaderStep.failure(checks.failedWatchdogText());
    }
    NodeFact node = context().record().node(server());
    boolean online = context().members().contains(server());
    boolean requested = context().record().override("fence/" + server()).isPresent();
    if (online && !requested && checks.isProven(level())) {
      return true;
    }
    // A watchdog's wait can be reported as a failed attempt.
    boolean refused =
        online
            && requested
            && !checks.usesWatchdog(level())
            && checks.ofLevel(level()).stream()
                .anyMatch(check -> check.state() == NodeStatus.CheckState.FAILED);
    boolean overdue =
        online
            && !requested
            && waits().hasWaited(REPORT)
            && node.since().plus(REPORT).isBefore(context().at());
    if (refused || overdue) {
      throw LeaderStep.failure(failure());
    } else if (waits().hasWaited(ServerWaits.BOOT)) {
      throw LeaderStep.failure(
          "%s has not rejoined within %s after its fence; check its power and its console"
              .formatted(server(), Durations.text(ServerWaits.BOOT)));
    }
    return false;
  }

  private String failure() {
    return checks().ofLevel(level()).stream()
        .filter(check -> check.state() == NodeStatus.CheckState.FAILED)
        .findFirst()
        .map(check ->
            "the fence device %s does not work: %s".formatted(check.device(), check.detail()))
        .orElseGet(() ->
            "fencing level %d of %s was not seen to work; run: hactl fence history"
                .formatted(level(), server()));
  }

  private List<LedgerEntry> resume() {
    String key = new OperatorOverride.Standby(server(), Optional.empty()).key();
    return step.liftOwnOverrides().stream()
        .filter(entry -> entry instanceof LedgerEntry.OverrideLifted one && one.key().equals(key))
        .toList();
  }
}
