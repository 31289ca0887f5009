package ha.core.api;

import static ha.model.definition.AccessRole.ADMIN;
import static ha.model.definition.AccessRole.OPERATOR;
import static ha.model.definition.AccessRole.VIEWER;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Here;
import ha.api.NodeNeeds;
import ha.api.OpenApi;
import ha.api.OpenApiDocument;
import ha.api.Queries;
import ha.api.RequestLimits;
import ha.api.TokenSecret;
import ha.api.UsageMessages.OfNodeHistory;
import ha.api.UsageMessages.OfUsage;
import ha.api.VmList;
import ha.api.job.JobActionTexts;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmMessages.OfGuest;
import ha.backup.BackupQueries;
import ha.core.api.AuditAction.Effect;
import ha.core.api.LocalHandlers.AlertCalls;
import ha.core.api.LocalHandlers.BackupSetupCalls;
import ha.core.api.LocalHandlers.ConsoleCalls;
import ha.core.api.LocalHandlers.HostCalls;
import ha.core.api.LocalHandlers.JobCalls;
import ha.core.api.LocalHandlers.NodeKeyCalls;
import ha.core.api.LocalHandlers.SecretChangeCalls;
import ha.core.api.config.JobFeatures;
import ha.core.api.replica.CurrentReplicas;
import ha.core.api.status.FenceHistoryBuilder;
import ha.core.api.status.HistoryHandler;
import ha.core.api.status.MetricFactsBuilder;
import ha.core.api.status.StatusBuilder;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.view.ReplicaReports;
import ha.core.api.whatif.WhatIfHandler;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.Lane;
import ha.core.controller.state.DependencyPairs;
import ha.jobs.NodeServices;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.vm.query.VmQueries;
import ha.vm.usage.UsageQueries;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The role, handler, audit text and redaction of each of the {@link Endpoints}. */
public final class Routes {
  private static final Map<String, ApiRoute<?>> BY_PATH = new TreeMap<>();

  static {
    addClusterRoutes();
    addNodeRoutes();
    addJobRoutes();
    addOverviewRoutes();
    addConsoleRoutes();
  }

  private Routes() {}

  private static void addClusterRoutes() {
    add(Endpoints.HERE, VIEWER).byOwnCore(c -> new Here(c.view().self()));
    add(Endpoints.STATUS, VIEWER)
        .byLeader(c -> ClusterVerdict.status(c.view(), c.failover().apply(c.view())));
    // ApiHandler answers it, because it can wait for events.
    add(Endpoints.PROGRESS, VIEWER);
    add(Endpoints.EXPLAIN, VIEWER).byLeader(c -> c.explain(c.request())).in(Lane.LONG);
    add(Endpoints.SITUATION, OPERATOR).byLeader(CoreRequest::situation).in(Lane.LONG);
    add(Endpoints.HISTORY, VIEWER).byLeader(c -> new HistoryHandler(c.view()).history(c.request()));
    add(Endpoints.OUTAGES, VIEWER).byLeader(c -> new HistoryHandler(c.view()).outages(c.request()));
    add(Endpoints.FENCE_HISTORY, VIEWER).byLeader(c -> new FenceHistoryBuilder(c.view()).build());
    add(Endpoints.FENCE_CHECKS, VIEWER).byLeader(c -> c.fenceChecks(c.request().node()));
    add(Endpoints.WHY_REBOOTED, VIEWER).byLeader(c -> c.lastEnd(c.request().node()));
    add(Endpoints.METRIC_FACTS, VIEWER).byOwnCore(c -> new MetricFactsBuilder(c.view()).build());
    add(Endpoints.ATTRIBUTES, VIEWER).byLeader(c -> new ReplicaReports(c.view()).attributes());
    add(Endpoints.VOLUMES, VIEWER).byLeader(c -> new CurrentReplicas(c.view()).all());
    add(Endpoints.DEPENDENCIES, VIEWER).byLeader(c -> DependencyPairs.of(c.view().definitions()));
    add(Endpoints.CONFIG, OPERATOR).byLeader(c -> c.config(c.request().revision()));
    add(Endpoints.CONFIG_REVISIONS, VIEWER).byLeader(CoreRequest::revisions);
    add(Endpoints.APPLY, OPERATOR)
        .byLeader(c -> c.apply(c.request()))
        .in(Lane.DEFINITIONS)
        .largeBody()
        .auditText((a, r) -> a.with("file=" + r.file(), r.reason()).asDryRun(r.dryRun()));
    // hactl requests a preview first, so the audit sees a refusal there.
    add(Endpoints.PREVIEW, OPERATOR)
        .byLeader(c -> c.preview(c.request().order()))
        .in(Lane.LONG)
        .auditedAs(Effect.NONE)
        .auditText((a, r) -> a.of("preview of ", r.order(), r.order().reason()));
    add(Endpoints.ORDER, OPERATOR)
        .byLeader(c -> c.order(c.request()))
        .auditText((a, r) -> a.of("", r.order(), r.order().reason()));
    // The history records its changes.
    add(Endpoints.FENCE_PEER, ADMIN)
        .socketOnly()
        .byLeader(c -> c.fencePeer(c.request()))
        .in(Lane.URGENT)
        .auditedAs(Effect.NONE);
    add(Endpoints.WHAT_IF, VIEWER)
        .byLeader(c -> WhatIfHandler.answer(c.request(), c.view(), c.decider()))
        .in(Lane.LONG)
        .auditedAs(Effect.NONE);
  }

  private static void addNodeRoutes() {
    add(Endpoints.NODE_FACTS, OPERATOR).byNamedNode(HostCalls.class, (s, c) -> s.facts(c.raw()));
    add(Endpoints.NODE_CHECKUP, OPERATOR).byNamedNode(HostCalls.class, (s, _) -> s.checkup());
    // Agents run as root with the caller's parameters.
    add(Endpoints.NODE_LACKS, ADMIN)
        .socketOnly()
        .byNamedNode(HostCalls.class, (s, c) -> s.lacks(c.request()))
        .largeBody()
        .auditedAs(Effect.VALIDATION)
        .auditText(
            (a, r) -> a.with("agents=" + r.needs().stream().map(NodeNeeds.Need::agent).toList()));
    add(Endpoints.RESTART_DAEMON, ADMIN)
        .byNamedNode(HostCalls.class, (s, c) -> s.restart(c.author()))
        .onlyInMaintenance();
    add(Endpoints.NODE_SECRETS, ADMIN)
        .socketOnly()
        .byNamedNode(SecretChangeCalls.class, (s, c) -> s.runStep(c.request().step()));
    add(Endpoints.RENEW_KEY, ADMIN)
        .socketOnly()
        .byReceiver(SecretChangeCalls.class, (s, c) -> s.renewKey(c.request(), c.author()))
        .serversOnly()
        .auditText((a, r) -> a.with("without=" + r.without()));
    add(Endpoints.NODE_KEYS, VIEWER).byReceiver(NodeKeyCalls.class, (s, _) -> s.list());
    add(Endpoints.ACCEPT_KEY, ADMIN)
        .socketOnly()
        .byReceiver(NodeKeyCalls.class, (s, c) -> s.accept(c.request(), c.author()))
        .auditText((a, r) -> a.with("node=" + r.node() + " public-key=" + r.key()));
    add(Endpoints.FENCE_PASSWORD, ADMIN)
        .socketOnly()
        .byReceiver(SecretChangeCalls.class, (s, c) -> s.changePassword(c.request(), c.author()))
        .serversOnly()
        .auditText((a, r) ->
            a.with(
                "device=%s atDevice=%s without=%s"
                    .formatted(r.device(), r.atDevice(), r.without())));
    add(Endpoints.NODE_ALERTS, VIEWER).byNamedNode(AlertCalls.class, (s, _) -> s.recipients());
    add(Endpoints.TEST_ALERTS, OPERATOR)
        .byNamedNode(AlertCalls.class, (s, c) -> s.test(c.request().recipient(), c.author()));
    add(Endpoints.SET_UP_MAIL, ADMIN)
        .socketOnly()
        .byReceiver(SecretChangeCalls.class, (s, c) -> s.setUpMail(c.request(), c.author()))
        .serversOnly()
        .auditText((a, r) ->
            a.with("smtp=%s without=%s".formatted(r.mail().server().address(), r.without())));
    add(Endpoints.SHARE_ALERTS, ADMIN)
        .socketOnly()
        .byNamedNode(AlertCalls.class, (s, c) -> s.share(c.request()))
        .largeBody();
    add(Endpoints.RELAY_ALERTS, ADMIN)
        .socketOnly()
        .byNamedNode(AlertCalls.class, (s, c) -> s.relay(c.request()))
        .largeBody();
  }

  private static void addJobRoutes() {
    add(Endpoints.MANAGED_VOLUMES, VIEWER)
        .byLeader(c -> new ManagedVolumeList(c.view().record().volumes(), c.view().record().vms()))
        .redactedBy(ViewerRedaction::of);
    add(Endpoints.IMAGES, VIEWER).byLeader(CoreRequest::images);
    add(Endpoints.JOBS, VIEWER)
        .byLeader(c -> JobFeatures.ALL.list(c.view().record().jobs()))
        .redactedBy(ViewerRedaction::of);
    add(Endpoints.JOB_ACTIONS, VIEWER).byReceiver(JobCalls.class, (_, _) -> JobActionTexts.all());
    add(Endpoints.START_JOB, ADMIN)
        .byReceiver(JobCalls.class, (s, c) -> s.start(c.request(), c.author()))
        .largeBody()
        .auditText((a, r) -> a.of("", r.request(), r.reason()).asDryRun(r.dryRun()));
    add(Endpoints.CANCEL_JOB, ADMIN)
        .byLeader(c -> c.jobs().cancel(c.request(), c.author()))
        .auditText((a, r) -> a.with("id=" + r.id() + " force=" + r.force()));
    add(Endpoints.SUBMIT_JOB, ADMIN)
        .socketOnly()
        .byLeader(c -> c.jobs().submit(c.request(), c.author()))
        .in(Lane.DEFINITIONS)
        .largeBody();
    add(Endpoints.REPORT_STEP, ADMIN)
        .socketOnly()
        .byLeader(c -> c.jobs().report(c.request(), c.raw().receivedBy()))
        .in(Lane.DEFINITIONS);
    add(Endpoints.NODE_STORAGE, ADMIN)
        .socketOnly()
        .byNamedNode(JobCalls.class, (s, c) -> s.inventory(c.request()))
        .auditedAs(Effect.NONE);
    add(Endpoints.VM_DETAILS, VIEWER)
        .byReceiver(VmQueries.class, (s, c) -> s.details(c.request().vm()));
    add(Endpoints.VM_CHOICES, ADMIN).byReceiver(VmQueries.class, (s, _) -> s.choices());
    add(Endpoints.NODE_GUEST, OPERATOR)
        .byNamedNode(VmQueries.class, (s, c) -> s.guest(c.request().vm()))
        .nodeFrom(OfGuest::node);
    add(Endpoints.BACKUPS, OPERATOR).byReceiver(BackupQueries.class, (s, _) -> s.list());
    add(Endpoints.BACKUP_MANIFEST, OPERATOR)
        .byReceiver(BackupQueries.class, (s, c) -> s.describe(c.request().id()));
    add(Endpoints.SET_UP_BACKUP, ADMIN)
        .socketOnly()
        .byReceiver(BackupSetupCalls.class, (s, c) -> s.setUp(c.request(), c.author()))
        .serversOnly();
    add(Endpoints.NODE_BACKUP_CREDENTIALS, ADMIN)
        .socketOnly()
        .byNamedNode(BackupSetupCalls.class, (s, c) -> s.accept(c.request()));
  }

  private static void addOverviewRoutes() {
    add(Endpoints.JOB, VIEWER)
        .byLeader(c -> c.job(c.request().id()))
        .redactedBy(ViewerRedaction::of);
    add(Endpoints.VMS, VIEWER).byLeader(c -> new VmList(new StatusBuilder(c.view()).build().vms()));
    add(Endpoints.CHECK_MIGRATIONS, VIEWER)
        .byLeader(c ->
            c.request()
                .check(new HistoryHandler(c.view()).outages(c.request().query(c.view().at()))))
        .auditedAs(Effect.NONE);
    add(Endpoints.USAGE, VIEWER).byReceiver(UsageQueries.class, (s, _) -> s.ofCluster());
    add(Endpoints.VM_USAGE_HISTORY, VIEWER)
        .byReceiver(UsageQueries.class, (s, c) -> s.historyOfVm(c.request()));
    add(Endpoints.NODE_USAGE, VIEWER)
        .byNamedNode(UsageQueries.class, (s, c) -> s.ofNode(c.request()))
        .nodeFrom(OfUsage::node);
    add(Endpoints.NODE_USAGE_HISTORY, VIEWER)
        .byNamedNode(UsageQueries.class, (s, c) -> s.historyOfNode(c.request()))
        .nodeFrom(OfNodeHistory::node);
  }

  private static void addConsoleRoutes() {
    add(Endpoints.AUDIT, ADMIN)
        .byNamedNode(ConsoleCalls.class, (s, c) -> s.auditLog(c.raw()))
        .nodeFrom(Queries.OfAudit::node);
    // In the console, a session could renew itself forever.
    add(Endpoints.CONSOLE, VIEWER)
        .socketOnly()
        .byReceiver(ConsoleCalls.class, (s, c) -> s.loginLink(c.raw()))
        .auditedAs(Effect.LOGIN);
    add(Endpoints.CLOSE_CONSOLE, OPERATOR)
        .socketOnly()
        .byReceiver(ConsoleCalls.class, (s, _) -> s.closeConsole());
    add(Endpoints.NODE_CONSOLE, VIEWER)
        .byNamedNode(ConsoleCalls.class, (s, _) -> s.describeConsole());
    add(Endpoints.OPENAPI, VIEWER).byReceiver(ConsoleCalls.class, (s, _) -> s.openApi());
    add(Endpoints.ENABLE_CONSOLE, ADMIN)
        .socketOnly()
        .byLeader(c -> new TokenHandler(c.view()).enable(c.request(), c.author()))
        .auditText((a, r) -> a.with("enabled=" + r.enabled(), r.reason()));
    add(Endpoints.TOKENS, ADMIN).byLeader(c -> new TokenHandler(c.view()).list());
    // In the console, a token could create its own successor.
    add(Endpoints.CREATE_TOKEN, ADMIN)
        .socketOnly()
        .byLeader(c -> new TokenHandler(c.view()).create(c.request(), c.author()))
        .auditText((a, r) ->
            a.with(
                "name="
                    + r.name()
                    + (r.vms().isEmpty() ? " role=" + r.role() : " vms=" + r.vms())
                    + " until="
                    + r.until(),
                r.reason()));
    add(Endpoints.REVOKE_TOKEN, ADMIN)
        .byLeader(c -> new TokenHandler(c.view()).revoke(c.request(), c.author()))
        .auditText((a, r) ->
            a.with(
                "name=" + (TokenSecret.of(r.name()).isPresent() ? "<masked>" : r.name()),
                r.reason()));
  }

  private static <Q extends Record> ApiRoute<Q> add(Endpoint<Q, ?> endpoint, AccessRole role) {
    ApiRoute<Q> route = new ApiRoute<>(endpoint, role);
    BY_PATH.put(endpoint.path(), route);
    return route;
  }

  public static ApiRoute<?> of(Endpoint<?, ?> endpoint) {
    return Objects.requireNonNull(BY_PATH.get(endpoint.path()), endpoint.path());
  }

  public static Optional<ApiRoute<?>> of(ApiCall call) {
    return call.endpoint().map(Routes::of);
  }

  /** Every viewer may learn that a path is unknown. */
  public static AccessRole role(ApiCall call) {
    return of(call).map(ApiRoute::role).orElse(VIEWER);
  }

  /** Whether followers forward the call to the leader, unless it has an {@link #answeringNode}. */
  public static boolean needsLeader(ApiCall call) {
    return of(call).filter(route -> route.forwarded).isPresent();
  }

  /** The node that must answer, if the call is specific to one node. */
  public static Optional<NodeName> answeringNode(ApiCall call) {
    try {
      return of(call)
          .filter(route -> route.service.isPresent())
          .map(route -> route.node.apply(call));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // The handler reports the error.
    }
  }

  /** On the {@link #answeringNode}, after its core has authorized the call. Blocks. */
  public static ApiReply answerLocally(ApiCall call, NodeServices services) {
    return of(call).orElseThrow().answerLocally(call, services);
  }

  /** Fails at the daemon's start instead of at a request. */
  public static void requireHandlers(NodeServices services) {
    Endpoints.ALL.forEach(endpoint -> of(endpoint).service.ifPresent(services::get));
  }

  public static AuditAction audit(ApiCall call) {
    String name = (call.path().replaceFirst("^/v1/", "") + " " + call.query()).strip();
    return of(call)
        .map(route -> route.audit(name, call))
        .orElse(new AuditAction(name, "", Effect.NONE));
  }

  public static int maxBodyBytes(ApiCall call) {
    return of(call).map(route -> route.bodyBytes).orElse(RequestLimits.SMALL_BYTES);
  }

  /** The error if the call is too long to be decoded. Takes constant time. */
  public static Optional<ApiError> sizeError(ApiCall call) {
    long head =
        (long) call.method().length()
            + call.path().length()
            + call.query().length()
            + call.author().length();
    if (head > RequestLimits.SMALL_BYTES) {
      return Optional.of(RequestLimits.tooLong("the request line", RequestLimits.SMALL_BYTES));
    }
    int maximum = maxBodyBytes(call);
    return call.body().length() > maximum
        ? Optional.of(RequestLimits.tooLong("the request body", maximum))
        : Optional.empty();
  }

  public static OpenApiDocument openApi() {
    return OpenApi.generate(
        Endpoints.ALL.stream()
            .filter(endpoint -> !Endpoints.INTERNAL.contains(endpoint))
            .map(Routes::of)
            .map(route ->
                OpenApi.described(
                    route.endpoint, route.role(), route.isSocketOnly(), route.namesNode)));
  }
}
