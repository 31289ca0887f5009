package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.MetricFacts;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages;
import ha.api.job.PlannedChanges;
import ha.api.job.VolumeRequest;
import ha.core.api.ApiHandler;
import ha.core.api.Precondition;
import ha.core.api.config.ApplyHandler;
import ha.core.api.config.JobFeatures;
import ha.core.api.request.VmJobGuard;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.api.view.PreviewedPlan;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.Now;
import ha.jobs.JobContext;
import ha.jobs.MovePlanner;
import ha.jobs.PlanBuilder;
import ha.membership.agreement.Build;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Answer;
import ha.model.snapshot.PromotionScore;
import ha.model.vm.HostReport;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import ha.vm.InlineVms;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Two servers of 16 GiB with typed VMs, the real scheduler, and the leader's API. */
final class TypedVmScene {
  private static final String CLUSTER =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [a]}
        bob: {links: [127.0.0.2], fence: [b]}
      fence-devices:
        a: {agent: ipmi, address: 127.0.1.1, user: ha, password-file: a}
        b: {agent: ipmi, address: 127.0.1.2, user: ha, password-file: b}
      vms:
      """;

  final ConnectedControllers cluster;
  String yaml;
  int format = Build.NEWEST;
  private final ApiHandler handler =
      new ApiHandler(
          Scheduler::decide, new ApplyHandler((label, text) -> new YamlReader().read(label, text)));
  private long calls;

  /** {@code vms} has the entries of that section, and any further sections. */
  TypedVmScene(String vms) {
    yaml = CLUSTER + vms;
    cluster = new ConnectedControllers(yaml, List.of(ALICE, BOB));
    cluster.commit(new LedgerEntry.FormatRaised(cluster.wall(), Build.NEWEST));
    Definitions definitions = Samples.read(yaml).orElseThrow();
    int number = 0;
    for (Map.Entry<ResourceId, VmSpec> vm : definitions.vms().entrySet()) {
      VmRecord record = record(vm.getKey(), vm.getValue(), number);
      ManagedVolume volume = volume(record.volume(), number++);
      cluster.commit(
          new LedgerEntry.VolumeChanged(cluster.wall(), volume.name(), Optional.of(volume)));
      cluster.commit(new LedgerEntry.VmChanged(cluster.wall(), vm.getKey(), Optional.of(record)));
      for (NodeName node : List.of(ALICE, BOB)) {
        attribute(node, PromotionScore.attribute(volume.name()), "10000");
      }
    }
    memory(ALICE, 16);
    memory(BOB, 16);
    cluster.lead(ALICE, BOB);
    run();
  }

  /** An entry of the section {@code vms}. Its preference is weaker than its stickiness. */
  static String vm(String name, int gib, NodeName node, String more) {
    return "  %s: {memory: %dG, disks: {root: {size: 1G}}, networks: {lan: {bridge: br0}}, prefers: {%s: 50}, stickiness: 1000%s}\n"
        .formatted(name, gib, node, more.isEmpty() ? "" : ", " + more);
  }

  static VmRecord record(ResourceId name, VmSpec spec, int number) {
    return InlineVms.record(
        name,
        spec,
        new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
        volume(spec.volume(name), number));
  }

  static ManagedVolume volume(ResourceId name, int number) {
    return new ManagedVolume(
            name,
            "id" + number,
            1 << 30,
            1 << 30,
            100 + number,
            7900 + number,
            Stream.of(ALICE, BOB)
                .map(node ->
                    new ManagedVolume.Backing(
                        node, "127.0.0.1", "ha", name.value(), Optional.empty()))
                .toList(),
            Optional.empty(),
            false,
            VerifyState.NONE,
            Optional.empty())
        .withComplete(true);
  }

  void memory(NodeName node, int gib) {
    attribute(node, HostReport.MEMORY, Integer.toString(gib << 10));
  }

  void attribute(NodeName node, String name, String value) {
    cluster.step(node, new CoreEvent.AttributeSet(name, Optional.of(value)));
    cluster.settle();
  }

  void run() {
    cluster.pass(Duration.ofSeconds(5));
  }

  /** The nodes of a VM, such as {@code alice}; empty if it is off. */
  String nodeOf(String vm) {
    return Stream.of(ALICE, BOB)
        .filter(node -> cluster.on(node).contains(new ResourceId(vm)))
        .map(NodeName::value)
        .collect(Collectors.joining(" "));
  }

  PlanSummary preview(Order order) throws Refusal {
    return call(Endpoints.PREVIEW, new OrderRequest(order)).orThrow(PlanSummary.class);
  }

  /** As with {@code --yes}. Returns the text of the reply. */
  String order(Order order) throws Refusal {
    return order(new OrderRequest(order));
  }

  String order(OrderRequest request) throws Refusal {
    return call(Endpoints.ORDER, request).orThrow(OrderAccepted.class).text();
  }

  ApplyRequest edit(String from, String to) {
    assertThat(yaml).contains(from);
    return new ApplyRequest("f", yaml.replace(from, to), false, Optional.empty(), "");
  }

  ApplyAnswer apply(ApplyRequest request) throws Refusal {
    ApplyAnswer answer = call(Endpoints.APPLY, request).orThrow(ApplyAnswer.class);
    assertThat(answer.valid()).as("%s", answer.findings()).isTrue();
    yaml = request.dryRun() ? yaml : request.yaml();
    return answer;
  }

  /** The warnings for the dry run of a job that gives the VM its settings from {@code next}. */
  List<String> checkJob(String vm, String next, boolean restarts) throws Refusal {
    ResourceId name = new ResourceId(vm);
    VmSpec spec = Objects.requireNonNull(Samples.read(next).orElseThrow().vms().get(name));
    VmRecord target =
        cluster
            .record()
            .vm(name)
            .map(old -> old.with(spec, old.devices()))
            .orElseGet(() -> record(name, spec, 50));
    PlanBuilder job =
        new PlanBuilder(VmTarget.of(target, Optional.empty())).byLeader(JobAction.RECORD_VM);
    if (restarts) {
      job.byLeader(JobAction.STOP_VM, JobAction.START_VM);
    }
    JobPlan plan =
        job.plan(
            JobPlan.JobKind.CHANGE_VM,
            List.of(
                cluster
                    .record()
                    .volume(target.volume())
                    .orElseGet(() -> volume(target.volume(), 50))));
    var request =
        new JobMessages.JobRequest(VolumeRequest.ChangeVm.of(name, Map.of(), List.of()), true, "");
    ApiView view = view();
    var context =
        new JobContext(
            view.at(),
            view.requireLeader(),
            view.record(),
            Set.of(ALICE, BOB),
            Set.of(),
            Set.of(),
            true,
            (_, _) -> ResourceStatus.State.STARTED,
            new TreeMap<>(),
            (_, _, _) -> List.of(),
            format,
            JobFeatures.ALL,
            MovePlanner.NONE);
    return new VmJobGuard(context, view, Scheduler::decide)
        .check(
            plan,
            PlannedChanges.of(plan, view.record(), _ -> false),
            new JobMessages.JobSubmission(request, List.of(), new TreeMap<>()));
  }

  ClusterStatus status() {
    return ClusterVerdict.status(view(), MoveForecast.of(view(), Scheduler::decide));
  }

  Answer explain(String vm) {
    return PreviewedPlan.of(
            view().planInputs(view().definitions().orElseThrow()), Scheduler::decide)
        .explanation(new ResourceId(vm));
  }

  private ApiReply call(Endpoint<?, ?> endpoint, Record request) {
    var call = ApiCall.to(endpoint, Json.text(request), "root@alice");
    MonoTime now = new MonoTime(cluster.nanos());
    List<ApiEffect> effects = handler.call(++calls, call, this::view, now);
    while (true) {
      switch (effects.getFirst()) {
        case ApiEffect.Evaluate work ->
            effects =
                handler.evaluated(
                    work.number(), work.work().get(), Precondition.of(view()), this::view, now);
        case ApiEffect.Commit commit -> {
          commit.entries().forEach(cluster::commit);
          run();
          effects = handler.recorded(commit.token(), true, "", cluster.record());
        }
        case ApiEffect.AskNodes query -> {
          return ApiReply.ok(query.what().answer().apply(List.of()));
        }
        case ApiEffect.Answer answer -> {
          return answer.reply();
        }
        case ApiEffect other -> throw new AssertionError(other);
      }
    }
  }

  ApiView view() {
    Controller node = cluster.node(ALICE);
    return new ApiView(
        cluster.wall(),
        ALICE,
        node.record(),
        node.definitions(),
        node.term(),
        node.leader(),
        node.leaderView(new Now(new MonoTime(cluster.nanos()), cluster.wall(), true, false)),
        node.report(),
        new ClusterStatus.QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
        new TreeMap<>(),
        new TreeMap<>(),
        format,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }

  static Order move(String vm, NodeName... to) {
    return new Order.MigrateOrder(
        new ResourceId(vm), Stream.of(to).findFirst(), Optional.empty(), "");
  }

  static Order standby(NodeName node, boolean on) {
    return new Order.StandbyOrder(node, on, Optional.empty(), "");
  }

  static Order start(String vm) {
    return new Order.TargetRoleOrder(new ResourceId(vm), Role.STARTED, Optional.empty(), "");
  }

  static Order stop(String vm) {
    return new Order.TargetRoleOrder(new ResourceId(vm), Role.STOPPED, Optional.empty(), "");
  }

  static Order restart(String vm) {
    return new Order.RestartOrder(new ResourceId(vm), "");
  }

  /** Runs a request that must be refused with this code. */
  static ApiError refused(RequestError code, ThrowingCallable request) {
    Refusal refusal = catchThrowableOfType(Refusal.class, request);
    assertThat(refusal).as("the refusal " + code).isNotNull();
    assertThat(refusal.error().is(code)).as("%s", refusal.error()).isTrue();
    return refusal.error();
  }
}
