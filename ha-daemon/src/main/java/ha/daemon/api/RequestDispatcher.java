package ha.daemon.api;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyRequest;
import ha.api.ClusterSituation;
import ha.api.ConfigRevisions;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FailoverReadiness;
import ha.api.FencePeerRequest;
import ha.api.Here;
import ha.api.LastEnd;
import ha.api.NodeNeeds;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.ProgressPage.ProgressEvent;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.WhatIfRequest;
import ha.api.job.ImageList;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.daemon.api.config.ApplyHandler;
import ha.daemon.api.config.MissingPrerequisites;
import ha.daemon.api.config.OperatorDryRun;
import ha.daemon.api.config.ResourcePrerequisites;
import ha.daemon.api.replica.CurrentReplicas;
import ha.daemon.api.replica.ReplicaHandler;
import ha.daemon.api.replica.WritingAlone;
import ha.daemon.api.request.LeaderlessRequests;
import ha.daemon.api.request.MoveTarget;
import ha.daemon.api.request.OperatorRequestHandler;
import ha.daemon.api.request.PromisedMigrations;
import ha.daemon.api.status.FenceHistoryBuilder;
import ha.daemon.api.status.FenceView;
import ha.daemon.api.status.HistoryHandler;
import ha.daemon.api.status.LastEndHandler;
import ha.daemon.api.status.MetricFactsBuilder;
import ha.daemon.api.status.StatusBuilder;
import ha.daemon.api.view.ApiView;
import ha.daemon.api.view.PlanSummaries;
import ha.daemon.api.view.ReplicaReports;
import ha.daemon.api.whatif.FailoverCheck;
import ha.daemon.api.whatif.WhatIfHandler;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.call.CallResult;
import ha.daemon.controller.plan.Decider;
import ha.daemon.controller.plan.PlanInputs;
import ha.daemon.controller.state.DependencyPairs;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.plan.Plan;
import ha.storage.job.ImageLibrary;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Computes the answer to an API request, and the log entries that it causes, from the request and
 * an {@link ApiView}. It changes nothing and may take long. Thread-safe.
 */
final class RequestDispatcher {

  private final Decider decider;
  private final ApplyHandler applyHandler;

  private final Function<ApiView, Optional<FailoverReadiness>> failover;

  RequestDispatcher(
      Decider decider,
      ApplyHandler applyHandler,
      Function<ApiView, Optional<FailoverReadiness>> failover) {
    this.failover = failover;
    this.decider = decider.withoutWitnesses();
    this.applyHandler = applyHandler;
  }

  /**
   * Evaluates a call to {@code endpoint}.
   *
   * @param lately the events in the progress feed
   */
  CallResult to(Endpoint<?, ?> endpoint, ApiCall call, ApiView s, List<ProgressEvent> lately) {
    try {
      return consider(endpoint, call, s, lately);
    } catch (Refusal e) {
      return new CallResult.Refused(e.error());
    } catch (IllegalArgumentException e) {
      return new CallResult.Answered(ApiReply.malformed(e));
    } catch (RuntimeException | StackOverflowError e) {
      // A bug in a query or simulation must not terminate the daemon.
      StringWriter stack = new StringWriter();
      e.printStackTrace(new PrintWriter(stack));
      String message = "internal error; nothing was changed: " + e;
      return new CallResult.Answered(
          ApiReply.failed(
              Kind.INTERNAL,
              RequestError.INTERNAL_ERROR,
              message,
              Fix.run("journalctl", "-u", "had")),
          Optional.of("Bug in " + call.method() + " " + call.path() + ": " + stack));
    }
  }

  private CallResult consider(
      Endpoint<?, ?> endpoint, ApiCall call, ApiView s, List<ProgressEvent> lately) throws Refusal {
    if (endpoint.equals(Endpoints.APPLY)) {
      ApplyRequest request = call.read(ApplyRequest.class);
      require(request.dryRun() ? endpoint.role() : AccessRole.ADMIN, call, s);
      CallResult result = applyHandler.take(request, call.author(), s, decider);
      return result instanceof CallResult.NeedsNodeQuery validation
              && AccessControl.refusal(call, AccessRole.ADMIN, s.definitions()).isPresent()
          ? OperatorDryRun.restricted(validation, s, decider)
          : result;
    } else if (endpoint.equals(Endpoints.FENCE_PEER)) {
      FencePeerRequest request = call.read(FencePeerRequest.class);
      var alone = WritingAlone.answer(s, call.askedAt(), request);
      return alone.isPresent()
          ? CallResult.answered(alone.get())
          : new ReplicaHandler(s, s.whileLeading(), call).take(request);
    } else if (JobHandler.ENDPOINTS.contains(endpoint)) {
      return new JobHandler(s, applyHandler).take(call);
    } else if (TokenHandler.ENDPOINTS.contains(endpoint)) {
      return new TokenHandler(s).take(call);
    } else if (endpoint.equals(Endpoints.WHAT_IF)) {
      return CallResult.answered(WhatIfHandler.answer(call.read(WhatIfRequest.class), s, decider));
    } else if (endpoint.equals(Endpoints.ORDER) || endpoint.equals(Endpoints.PREVIEW)) {
      OrderRequest request = call.read(OrderRequest.class);
      Order order = request.order();
      require(AccessControl.of(order), call, s);
      return endpoint.equals(Endpoints.ORDER)
          ? PowerChecks.addTo(order(request, call, s), order, s)
          : preview(order, call.author(), s);
    }
    Record answer = question(endpoint, call.query(), s, lately);
    boolean redact =
        (answer instanceof JobList || answer instanceof ManagedVolumeList)
            && AccessControl.refusal(call, Endpoints.CONFIG.role(), s.definitions()).isPresent();
    return CallResult.answered(redact ? ViewerRedaction.of(answer) : answer);
  }

  private static void require(AccessRole role, ApiCall call, ApiView s) throws Refusal {
    Optional<ApiError> refusal = AccessControl.refusal(call, role, s.definitions());
    if (refusal.isPresent()) {
      throw new Refusal(refusal.get());
    }
  }

  // ---- queries -------------------------------------------------------------------------------

  private Record question(
      Endpoint<?, ?> endpoint, String query, ApiView s, List<ProgressEvent> lately) throws Refusal {
    if (endpoint.equals(Endpoints.HERE)) {
      return new Here(s.self());
    } else if (endpoint.equals(Endpoints.STATUS)) {
      return new StatusBuilder(s).build(failover.apply(s));
    } else if (endpoint.equals(Endpoints.EXPLAIN)) {
      Queries.OfResource asked = QueryString.read(query, Queries.OfResource.class);
      return new ExplainHandler(s, s.definitions().orElseThrow(s::noLeader))
          .answer(asked, lately, decider);
    } else if (endpoint.equals(Endpoints.SITUATION)) {
      PlanInputs inputs = s.planInputs(s.whileLeading());
      return new ClusterSituation(s.at(), s.revision(), inputs.definitions(), inputs.snapshot());
    } else if (endpoint.equals(Endpoints.HISTORY)) {
      return new HistoryHandler(s).history(QueryString.read(query, Queries.OfHistory.class));
    } else if (endpoint.equals(Endpoints.OUTAGES)) {
      return new HistoryHandler(s).outages(QueryString.read(query, Queries.OfOutages.class));
    } else if (endpoint.equals(Endpoints.FENCE_HISTORY)) {
      return new FenceHistoryBuilder(s).build();
    } else if (endpoint.equals(Endpoints.FENCE_CHECKS)) {
      NodeName node = ApiHandler.nodeNamed(endpoint, query);
      return new FenceView(s, naming(node, s).orElseThrow(() -> noNode(node))).checks(node);
    } else if (endpoint.equals(Endpoints.WHY_REBOOTED)) {
      return lastEnd(ApiHandler.nodeNamed(endpoint, query), s);
    } else if (ApiHandler.NODE_LOCAL.contains(endpoint)) {
      // A call for an existing node would have been routed to that node.
      throw noNode(ApiHandler.nodeNamed(endpoint, query));
    } else if (endpoint.equals(Endpoints.METRIC_FACTS)) {
      return new MetricFactsBuilder(s).build();
    } else if (endpoint.equals(Endpoints.ATTRIBUTES)) {
      return new ReplicaReports(s).attributes();
    } else if (endpoint.equals(Endpoints.VOLUMES)) {
      return new CurrentReplicas(s).all();
    } else if (endpoint.equals(Endpoints.MANAGED_VOLUMES)) {
      return new ManagedVolumeList(s.record().volumes(), s.record().vms());
    } else if (endpoint.equals(Endpoints.IMAGES)) {
      return s.definitions()
          .map(definitions -> new ImageLibrary(definitions, s.record()).list())
          .orElse(new ImageList(List.of(), ImageList.MAX_UPLOAD_BYTES));
    } else if (endpoint.equals(Endpoints.JOBS)) {
      return new JobList(s.record().jobs());
    } else if (endpoint.equals(Endpoints.DEPENDENCIES)) {
      return DependencyPairs.of(s.definitions());
    } else if (endpoint.equals(Endpoints.CONFIG)) {
      return config(QueryString.read(query, Queries.OfRevision.class).revision(), s);
    } else if (endpoint.equals(Endpoints.CONFIG_REVISIONS)) {
      return revisions(s);
    }
    throw new IllegalStateException("no handler for " + endpoint.path());
  }

  static Refusal noNode(NodeName node) {
    return new Refusal(
        Kind.NOT_FOUND, RequestError.NO_SUCH_NODE, "no node '" + node + "'", Fix.hactl("status"));
  }

  /** The configuration, if it contains the node. */
  private static Optional<Definitions> naming(NodeName node, ApiView s) {
    return s.definitions().filter(d -> d.nodes().containsKey(node));
  }

  private static LastEnd lastEnd(NodeName node, ApiView s) throws Refusal {
    if (!s.record().nodes().containsKey(node) && naming(node, s).isEmpty()) {
      throw noNode(node);
    }
    return new LastEndHandler(s, node).answer();
  }

  private static Revision config(Optional<Long> number, ApiView s) throws Refusal {
    long wanted = number.orElse(s.revision());
    Refusal missing =
        number.isPresent()
            ? new Refusal(
                Kind.NOT_FOUND,
                RequestError.NO_SUCH_REVISION,
                "revision " + wanted + " does not exist or is no longer kept",
                Fix.hactl("config", "history"))
            : noConfiguration(Kind.NOT_FOUND);
    return s.record().revisions().stream()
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

  private static ConfigRevisions revisions(ApiView s) {
    return new ConfigRevisions(
        s.revision(),
        s.record().revisions().reversed().stream()
            .map(
                r -> new ConfigRevisions.ConfigRevision(r.number(), r.at(), r.author(), r.reason()))
            .toList());
  }

  // ---- operator requests ---------------------------------------------------------------------

  private CallResult order(OrderRequest request, ApiCall call, ApiView s) throws Refusal {
    Order order = request.order();
    String author = call.author();
    if (s.leading().isEmpty()) {
      if (order instanceof Order.ShutdownOrder
          && (s.leader().isPresent() || !call.askedAt().equals(s.self()))) {
        throw s.noLeader(); // The leader has just changed, and the caller must retry.
      }
      return new LeaderlessRequests(s, author).take(order);
    }
    Definitions definitions = s.definitions().orElseThrow(() -> noConfiguration(Kind.REFUSED));
    CallResult.ToCommit accepted = new OperatorRequestHandler(s, definitions, author).take(order);
    return PromisedMigrations.addTo(MoveTarget.addTo(accepted, s, decider), request, s, decider);
  }

  private CallResult preview(Order order, String author, ApiView s) throws Refusal {
    Definitions definitions = s.whileLeading();
    List<LedgerEntry> entries =
        new OperatorRequestHandler(s, definitions, author).take(order).entries();
    Plan plan = PlanSummaries.planAfter(entries, definitions, s, decider);
    PlanSummary summary = PlanSummaries.of(plan, s);
    SortedMap<NodeName, NodeNeeds> needs = ResourcePrerequisites.of(plan, s);
    List<String> warnings =
        order instanceof Order.StandbyOrder
            ? FailoverCheck.warnings(entries, definitions, s, decider)
            : List.of();
    return CallResult.NeedsNodeQuery.of(
        needs,
        answers -> {
          MissingPrerequisites unmet = new MissingPrerequisites(definitions, needs, answers);
          PlanSummary informed =
              unmet.replanned(
                  summary,
                  s,
                  decider,
                  d -> PlanSummaries.of(PlanSummaries.planAfter(entries, definitions, s, d), s));
          return unmet.in(informed, Map.of()).withWarnings(warnings);
        });
  }
}
