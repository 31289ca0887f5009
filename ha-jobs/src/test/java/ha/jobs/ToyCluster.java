package ha.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.RefusalCode;
import ha.api.ResourceStatus.State;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.job.PatchDetail;
import ha.model.job.VmTarget;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A leader with small job types, which only borrow the names of real requests and steps. */
final class ToyCluster {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final ResourceId WEB = new ResourceId("web");
  static final ResourceId MAIL = new ResourceId("mail");
  static final String DAEMON = Job.DAEMON + ALICE;
  static final StepOutcome READY = new StepOutcome.StepReady();
  static final StepOutcome DONE = new StepOutcome.StepDone(JobResult.NONE);

  /** Locks the servers. */
  static final VolumeRequest PATCH =
      new VolumeRequest.PatchServers(List.of(), PatchDetail.PatchMode.REBOOT);

  /** Waits in a queue, with the lowest priority. */
  static final VolumeRequest PRUNE = new VolumeRequest.PruneBackups(Optional.empty(), false);

  /** Waits in the same queue, with the highest priority. */
  static final VolumeRequest REPAIR = new VolumeRequest.RepairBackups();

  static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [127.0.0.1]}, bob: {links: [127.0.0.2]}}
      resources: {web: {agent: dummy}}
      """;
  static final Definitions DEFINITIONS = YamlReader.definitionsIn("test", YAML).orElseThrow();
  static final LockScope VOLUME =
      new LockScope.Refusing(
          job -> List.of(job.plan().steps().getFirst().volume()),
          job -> LockScope.busy(VolumeError.VOLUME_BUSY, job, "running"));
  private static final LockScope QUEUE =
      new LockScope.Queueing(_ -> List.of("queue"), JobAction.WAIT_FOR_REPOSITORY);
  private static final LockScope SERVERS =
      new LockScope.AllServers(Set.of(JobAction.DRAIN_NODE), _ -> false);

  static final LeaderHandlers<LeaderStep> ON_LEADER =
      new LeaderHandlers<LeaderStep>(step -> step)
          .on(JobAction.STOP_VM, step -> step.stop(WEB))
          .when(JobAction.REMOVE_VM, step -> step.isStopped(WEB), step -> step.forgetStop(WEB))
          .until(JobAction.WAIT_FOR_REPOSITORY, _ -> true)
          .until(
              JobAction.DRAIN_NODE, step -> step.context().locks().blocker(step.job()).isEmpty());

  static final int NEW_FORMAT = 11;

  final Set<NodeName> members = new TreeSet<>(List.of(ALICE, BOB));
  final Set<NodeName> off = new TreeSet<>();
  final Set<NodeName> inMaintenance = new TreeSet<>();
  Instant now = Instant.EPOCH;
  int format = NEW_FORMAT;
  boolean settled = true;
  State state = State.STOPPED;
  ClusterRecord record = ClusterRecord.EMPTY;
  JobTypes types;

  /** Every step on a node does this. */
  NodeHandlers.NodeWork<NodeStep> work = _ -> {};

  boolean verificationGivesWay;

  ToyCluster() {
    var onNode =
        new NodeHandlers<NodeStep>(step -> step)
            .givesWay(JobAction.VERIFY, (_, _) -> verificationGivesWay);
    Stream.of(
            JobAction.ZERO,
            JobAction.DISCARD_IMAGE,
            JobAction.DELETE,
            JobAction.VERIFY,
            JobAction.PRUNE_REPOSITORY,
            JobAction.REBOOT_NODE)
        .forEach(action -> onNode.on(action, step -> work.run(step)));
    List<JobType<?>> all =
        List.of(
            type(
                    VolumeRequest.RemoveVolume.class,
                    JobKind.REMOVE,
                    request -> changeSteps(request.name()))
                .changes(VOLUME)
                .blocksMigration(),
            type(
                    VolumeRequest.VerifyVolume.class,
                    JobKind.VERIFY,
                    request -> new PlanBuilder(request.name()).on(List.of(ALICE), JobAction.VERIFY))
                .reads(VOLUME)
                .withPriority(JobPriority.MAINTENANCE),
            type(VolumeRequest.PruneBackups.class, JobKind.PRUNE_BACKUPS, _ -> queuedSteps())
                .changes(QUEUE)
                .withPriority(JobPriority.MAINTENANCE),
            type(VolumeRequest.RepairBackups.class, JobKind.REPAIR_BACKUPS, _ -> queuedSteps())
                .changes(QUEUE),
            type(
                    VolumeRequest.PatchServers.class,
                    JobKind.PATCH,
                    _ ->
                        new PlanBuilder(BOB)
                            .byLeader(JobAction.DRAIN_NODE)
                            .on(List.of(BOB), JobAction.REBOOT_NODE))
                .changes(SERVERS)
                .since(NEW_FORMAT));
    all.forEach(type -> type.handledBy(ON_LEADER, onNode));
    types = new JobTypes(List.of(all), List.of());
    commit(new LedgerEntry.DefinitionsApplied(now, YAML, "root@alice", ""));
  }

  static <R extends VolumeRequest> JobType<R> type(
      Class<R> request, JobKind kind, Function<R, PlanBuilder> steps) {
    return JobType.of(
            request, draft -> draft, (_, asked) -> steps.apply(asked).plan(kind, volumes(asked)))
        .storedAs(kind);
  }

  /** The preview looks up the volume that a step writes to. */
  private static List<ManagedVolume> volumes(VolumeRequest request) {
    return request instanceof VolumeRequest.RemoveVolume(ResourceId name)
        ? List.of(
            new ManagedVolume(
                name,
                "id",
                4 << 20,
                8 << 20,
                100,
                7900,
                List.of(new ManagedVolume.Backing(ALICE, "10.0.0.1", "ha", "lv", Optional.empty())),
                Optional.empty(),
                true,
                VerifyState.NONE,
                Optional.empty()))
        : List.of();
  }

  private static PlanBuilder changeSteps(ResourceId name) {
    return new PlanBuilder(
            new VmTarget(
                name, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()))
        .byLeader(JobAction.STOP_VM)
        .on(List.of(ALICE, BOB), JobAction.ZERO)
        .undoneBy(List.of(new JobStep(JobAction.DISCARD_IMAGE, name, List.of(ALICE))))
        .byLeader(JobAction.REMOVE_VM)
        .on(List.of(ALICE), JobAction.DELETE);
  }

  private static PlanBuilder queuedSteps() {
    return new PlanBuilder(WEB)
        .byLeader(JobAction.WAIT_FOR_REPOSITORY)
        .on(List.of(BOB), JobAction.PRUNE_REPOSITORY);
  }

  static VolumeRequest change(ResourceId name) {
    return new VolumeRequest.RemoveVolume(name);
  }

  static VolumeRequest read(ResourceId name) {
    return new VolumeRequest.VerifyVolume(name);
  }

  static void assertRefused(RefusalCode code, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            Refusal.class,
            refusal -> assertThat(refusal.error().is(code)).as(refusal.getMessage()).isTrue());
  }

  void register(JobType<?> type) {
    types = types.plus(List.of(List.of(type)), List.of());
  }

  JobContext context() {
    return new JobContext(
        now,
        DEFINITIONS,
        record,
        members,
        inMaintenance,
        off,
        settled,
        (_, _) -> state,
        new TreeMap<>(),
        (yaml, author, reason) ->
            List.of(new LedgerEntry.DefinitionsApplied(now, yaml, author, reason)),
        format,
        types,
        MovePlanner.NONE);
  }

  void commit(LedgerEntry entry) {
    record = record.apply(record.position(), entry);
  }

  private <A extends Record> A committed(JobDecision<A> decision) {
    decision.entries().forEach(this::commit);
    return decision.answer();
  }

  JobAnswer submit(JobRequest request, String author) throws Refusal {
    var submission = new JobSubmission(request, List.of(), new TreeMap<>());
    return committed(new JobDraft(context(), submission, author).decide((_, after) -> after));
  }

  long start(VolumeRequest request) throws Refusal {
    return start(request, "root@alice");
  }

  long start(VolumeRequest request, String author) throws Refusal {
    return submit(new JobRequest(request, false, ""), author).job().orElseThrow().id();
  }

  Job job(long id) {
    return record.job(id).orElseThrow();
  }

  StepVerdict report(long id, NodeName from, StepOutcome outcome) {
    return report(new StepReport(job(id).stepId(), outcome), from);
  }

  StepVerdict report(StepReport report, NodeName from) {
    return committed(new JobLeader(context()).report(report, from)).verdict();
  }

  void cancel(long id, boolean force) throws Refusal {
    committed(new JobLeader(context()).cancel(new JobCancel(id, force), "root@bob"));
  }

  void powerOff(NodeName node) {
    members.remove(node);
    off.add(node);
  }

  /** Runs a job until it ends, must wait, or reaches one of the steps. */
  Job run(long id, JobAction... until) {
    while (job(id).step().filter(step -> !List.of(until).contains(step.action())).isPresent()) {
      NodeName node = job(id).waitingFor().stream().findFirst().orElse(ALICE);
      StepVerdict verdict = report(id, node, READY);
      if (verdict == StepVerdict.ASK_AGAIN) {
        break;
      } else if (verdict == StepVerdict.PROCEED) {
        report(id, node, DONE);
      }
    }
    return job(id);
  }
}
