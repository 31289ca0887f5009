package ha.core.api;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyRequest;
import ha.api.ClusterSituation;
import ha.api.ConfigRevisions;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.FenceChecks;
import ha.api.FencePeerRequest;
import ha.api.LastEnd;
import ha.api.NodeNeeds;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.ProgressPage.ProgressEvent;
import ha.api.Queries;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.api.job.ImageList;
import ha.core.api.config.ApplyHandler;
import ha.core.api.config.MissingPrerequisites;
import ha.core.api.config.OperatorDryRun;
import ha.core.api.config.ResourcePrerequisites;
import ha.core.api.replica.ReplicaHandler;
import ha.core.api.replica.WritingAlone;
import ha.core.api.request.LeaderlessRequests;
import ha.core.api.request.MoveTarget;
import ha.core.api.request.PromisedMigrations;
import ha.core.api.request.VmRequestGuard;
import ha.core.api.status.FenceView;
import ha.core.api.status.LastEndHandler;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.api.whatif.FailoverCheck;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.plan.Plan;
import ha.vm.image.ImageLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Computes the answer to an API request, and the log entries that it causes, from the request and
 * an {@link ApiView}. It changes nothing and may take long. Thread-safe.
 */
record CoreRequest<Q extends Record>(
    ApiRoute<Q> route,
    ApiCall raw,
    ApiView view,
    List<ProgressEvent> recentEvents,
    Decider decider,
    ApplyHandler applyHandler,
    Function<ApiView, MoveForecast> failover) {
  Q request() {
    return raw.request(route.endpoint);
  }

  String author() {
    return raw.author();
  }

  CallResult evaluate() {
    try {
      Object answer = route.inCore.answer(this);
      if (answer instanceof CallResult result) {
        return result;
      }
      boolean redacts =
          route.redaction.isPresent() && lacks(Routes.of(Endpoints.CONFIG).role()).isPresent();
      return CallResult.answered(
          redacts ? route.redaction.get().apply((Record) answer) : (Record) answer);
    } catch (Refusal e) {
      return new CallResult.Refused(e.error());
    } catch (IllegalArgumentException e) {
      return new CallResult.Answered(ApiReply.malformed(e));
    } catch (RuntimeException | StackOverflowError e) {
      // A bug in a query or simulation must not terminate the daemon.
      return CallResult.bug(
          raw.method() + " " + raw.path(), "internal error; nothing was changed", e);
    }
  }

  CallResult apply(ApplyRequest request) throws Refusal {
    require(request.dryRun() ? route.role() : AccessRole.ADMIN);
    CallResult result = applyHandler.handle(request, author(), view, decider);
    return result instanceof CallResult.NeedsNodeQuery validation
            && lacks(AccessRole.ADMIN).isPresent()
        ? OperatorDryRun.restricted(validation, view, decider)
        : result;
  }

  CallResult fencePeer(FencePeerRequest request) throws Refusal {
    var alone = WritingAlone.answer(view, raw.receivedBy(), request);
    return alone.isPresent()
        ? CallResult.answered(alone.get())
        : new ReplicaHandler(view, view.requireLeader(), raw).handle(request);
  }

  JobHandler jobs() {
    return new JobHandler(view, applyHandler, decider);
  }

  private Optional<ApiError> lacks(AccessRole role) {
    return AccessControl.refusal(raw, role, view.definitions());
  }

  private void require(AccessRole role) throws Refusal {
    Optional<ApiError> refusal = lacks(role);
    if (refusal.isPresent()) {
      throw new Refusal(refusal.get());
    }
  }

  // ---- queries -------------------------------------------------------------------------------

  Explanation explain(Queries.OfResource asked) throws Refusal {
    return new ExplainHandler(view, view.definitions().orElseThrow(view::noLeader))
        .answer(asked, recentEvents, decider);
  }

  ClusterSituation situation() throws Refusal {
    PlanInputs inputs = view.planInputs(view.requireLeader());
    return new ClusterSituation(
        view.at(), view.revision(), inputs.definitions(), inputs.snapshot());
  }

  FenceChecks fenceChecks(NodeName node) throws Refusal {
    return new FenceView(view, naming(node).orElseThrow(() -> noNode(node))).checks(node);
  }

  Job job(long id) throws Refusal {
    return view.record().jobs().stream()
        .filter(job -> job.id() == id)
        .findFirst()
        .orElseThrow(() ->
            new Refusal(
                VolumeError.NO_SUCH_JOB,
                "job " + id + " does not exist or is no longer kept",
                Fix.hactl("jobs")));
  }

  ImageList images() {
    return view.definitions()
        .map(definitions -> new ImageLibrary(definitions, view.record()).list())
        .orElse(new ImageList(List.of(), ImageList.MAX_UPLOAD_BYTES));
  }

  static Refusal noNode(NodeName node) {
    return new Refusal(RequestError.NO_SUCH_NODE, "no node '" + node + "'", Fix.hactl("status"));
  }

  /** The configuration, if it contains the node. */
  private Optional<Definitions> naming(NodeName node) {
    return view.definitions().filter(d -> d.nodes().containsKey(node));
  }

  LastEnd lastEnd(NodeName node) throws Refusal {
    if (!view.record().nodes().containsKey(node) && naming(node).isEmpty()) {
      throw noNode(node);
    }
    return new LastEndHandler(view, node).answer();
  }

  Revision config(Optional<Long> number) throws Refusal {
    long wanted = number.orElse(view.revision());
    Refusal missing =
        number.isPresent()
            ? new Refusal(
                RequestError.NO_SUCH_REVISION,
                "revision " + wanted + " does not exist or is no longer kept",
                Fix.hactl("config", "history"))
            : noConfiguration(Kind.NOT_FOUND);
    return view.record().revisions().stream()
        .filter(r -> r.number() == wanted)
        .findFirst()
        .orElseThrow(() -> missing);
  }

  private static Refusal noConfiguration(Kind kind) {
    return new Refusal(
        kind,
        RequestError.NO_CONFIGURATION,
        "no configuration has been applied yet",
        Fix.hactl("apply", "FILE"));
  }

  ConfigRevisions revisions() {
    return new ConfigRevisions(
        view.revision(),
        view.record().revisions().reversed().stream()
            .map(
                r -> new ConfigRevisions.ConfigRevision(r.number(), r.at(), r.author(), r.reason()))
            .toList());
  }

  // ---- operator requests ---------------------------------------------------------------------

  CallResult order(OrderRequest request) throws Refusal {
    require(AccessControl.of(request.order()));
    return PowerChecks.addTo(accept(request), request.order(), view);
  }

  private CallResult accept(OrderRequest request) throws Refusal {
    Order order = request.order();

    if (view.leading().isEmpty()) {
      if (order instanceof Order.ShutdownOrder
          && (view.leader().isPresent() || !raw.receivedBy().equals(view.self()))) {
        throw view.noLeader(); // The leader has just changed, and the caller must retry.
      }
      return new LeaderlessRequests(view, author()).handle(order);
    }
    Definitions definitions = view.definitions().orElseThrow(() -> noConfiguration(Kind.REFUSED));
    VmRequestGuard guard = new VmRequestGuard(view, definitions, decider);
    CallResult.ToCommit accepted = guard.accept(order, author());
    return guard.announce(
        request,
        PromisedMigrations.addTo(
            MoveTarget.addTo(accepted, view, decider), request, view, decider));
  }

  CallResult preview(Order order) throws Refusal {
    require(AccessControl.of(order));
    Definitions definitions = view.requireLeader();
    List<LedgerEntry> entries =
        new VmRequestGuard(view, definitions, decider).accept(order, author()).entries();
    Plan plan = PlanSummaries.planAfter(entries, definitions, view, decider);
    PlanSummary summary = PlanSummaries.of(plan, view, Optional.of(order));
    SortedMap<NodeName, NodeNeeds> needs = ResourcePrerequisites.of(plan, view);
    List<String> warnings = new ArrayList<>(ClusterVerdict.warnings(view, plan));
    if (order instanceof Order.StandbyOrder) {
      warnings.addAll(FailoverCheck.warnings(entries, definitions, view, decider));
    }
    return CallResult.NeedsNodeQuery.of(
        needs,
        answers -> {
          MissingPrerequisites unmet = new MissingPrerequisites(definitions, needs, answers);
          PlanSummary informed =
              unmet.replanned(
                  summary,
                  view,
                  decider,
                  d ->
                      PlanSummaries.of(
                          PlanSummaries.planAfter(entries, definitions, view, d),
                          view,
                          Optional.of(order)));
          return unmet.in(informed, Map.of()).withWarnings(warnings);
        });
  }
}
