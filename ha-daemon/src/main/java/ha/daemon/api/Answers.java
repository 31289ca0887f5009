package ha.daemon.api;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApiJson;
import ha.api.ApplyRequest;
import ha.api.ClusterSituation;
import ha.api.ConfigRevisions;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePeerRequest;
import ha.api.Here;
import ha.api.HistoryPage;
import ha.api.NodeAttributes;
import ha.api.NodeNeeds;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.ProgressPage.ProgressEvent;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.WhatIfRequest;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiEffect;
import ha.daemon.call.ApiReply;
import ha.daemon.call.Considered;
import ha.daemon.controller.Decider;
import ha.daemon.controller.PlanInputs;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.Revision;
import ha.model.plan.Plan;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * What is to be said to a call, and what it would have recorded: a function of the call and the
 * situation, which may take long and changes nothing. Thread-safe.
 */
final class Answers {
  private static final int HISTORY_DEFAULT = 500;

  private final Decider decider;
  private final ApplyHandler applyHandler;

  Answers(Decider decider, ApplyHandler applyHandler) {
    this.decider = decider.withoutWitnesses();
    this.applyHandler = applyHandler;
  }

  /**
   * Considers a call to {@code endpoint}.
   *
   * @param lately what the progress feed still knows
   */
  Considered to(Endpoint<?, ?> endpoint, ApiCall call, ApiView s, List<ProgressEvent> lately) {
    try {
      return consider(endpoint, call, s, lately);
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      return Considered.refused(Kind.USAGE, message, "see docs/API.md");
    } catch (RuntimeException | StackOverflowError e) {
      // A question about what might be must not end the daemon that keeps what is.
      StringWriter stack = new StringWriter();
      e.printStackTrace(new PrintWriter(stack));
      String message = "this hit a bug, nothing was changed: " + e;
      return new Considered.Answered(
          ApiReply.failed(Kind.INTERNAL, message, "journalctl -u had"),
          Optional.of("Bug in " + call.method() + " " + call.path() + ": " + stack));
    }
  }

  private static <T> T read(ApiCall call, Class<T> type) {
    return ApiJson.read(call.body().getBytes(StandardCharsets.UTF_8), type);
  }

  private Considered consider(
      Endpoint<?, ?> endpoint, ApiCall call, ApiView s, List<ProgressEvent> lately) {
    if (endpoint.equals(Endpoints.APPLY)) {
      ApplyRequest request = read(call, ApplyRequest.class);
      AccessRole needed = request.dryRun() ? endpoint.role() : AccessRole.ADMIN;
      return Rights.refusal(call, needed, s.definitions())
          .<Considered>map(Considered.Refused::new)
          .orElseGet(() -> apply(request, call.author(), s));
    } else if (endpoint.equals(Endpoints.FENCE_PEER)) {
      return fencePeer(read(call, FencePeerRequest.class), call, s);
    } else if (endpoint.equals(Endpoints.WHAT_IF)) {
      WhatIfRequest request = read(call, WhatIfRequest.class);
      return s.leading().isEmpty() || s.definitions().isEmpty()
          ? noLeader(s)
          : WhatIfHandler.answer(request, s, s.definitions().get(), decider);
    } else if (endpoint.equals(Endpoints.ORDER) || endpoint.equals(Endpoints.PREVIEW)) {
      Order order = read(call, OrderRequest.class).order();
      return Rights.refusal(call, Rights.of(order), s.definitions())
          .<Considered>map(Considered.Refused::new)
          .orElseGet(() ->
              endpoint.equals(Endpoints.ORDER)
                  ? order(order, call.author(), s)
                  : preview(order, call.author(), s));
    }
    return question(endpoint, call.query(), s, lately);
  }

  // ---- questions -----------------------------------------------------------------------------

  private Considered question(
      Endpoint<?, ?> endpoint, String query, ApiView s, List<ProgressEvent> lately) {
    if (endpoint.equals(Endpoints.HERE)) {
      return Considered.answered(new Here(s.self()));
    } else if (endpoint.equals(Endpoints.STATUS)) {
      return Considered.answered(new StatusBuilder(s).build());
    } else if (endpoint.equals(Endpoints.EXPLAIN)) {
      return explain(QueryString.read(query, Queries.OfResource.class), s, lately);
    } else if (endpoint.equals(Endpoints.SITUATION)) {
      return situation(s);
    } else if (endpoint.equals(Endpoints.HISTORY)) {
      return history(QueryString.read(query, Queries.OfHistory.class), s);
    } else if (endpoint.equals(Endpoints.FENCE_HISTORY)) {
      return Considered.answered(FenceView.history(s.record()));
    } else if (endpoint.equals(Endpoints.FENCE_CHECKS)) {
      return fenceChecks(QueryString.read(query, Queries.OfNode.class), s);
    } else if (endpoint.equals(Endpoints.WHY_REBOOTED)) {
      return lastEnd(QueryString.read(query, Queries.OfNode.class), s);
    } else if (ApiHandler.ONE_NODES_OWN.contains(endpoint)) {
      // Whichever node there is has been asked itself.
      NodeName node = ApiHandler.nodeNamed(endpoint, query);
      return Considered.refused(Kind.NOT_FOUND, "no node '" + node + "'", "hactl status");
    } else if (endpoint.equals(Endpoints.METRIC_FACTS)) {
      return Considered.answered(new MetricFactsBuilder(s).build());
    } else if (endpoint.equals(Endpoints.ATTRIBUTES)) {
      return Considered.answered(new NodeAttributes(s.record().attributes()));
    } else if (endpoint.equals(Endpoints.VOLUMES)) {
      return Considered.answered(new CurrentReplicas(s).all());
    } else if (endpoint.equals(Endpoints.DEPENDENCIES)) {
      return Considered.answered(DependencyPairs.of(s.definitions()));
    } else if (endpoint.equals(Endpoints.CONFIG)) {
      return config(QueryString.read(query, Queries.OfRevision.class), s);
    } else if (endpoint.equals(Endpoints.CONFIG_REVISIONS)) {
      return Considered.answered(revisions(s));
    }
    throw new IllegalStateException("nobody answers " + endpoint.path());
  }

  private Considered explain(Queries.OfResource query, ApiView s, List<ProgressEvent> lately) {
    return ExplainHandler.of(s)
        .map(handler -> handler.answer(query, lately, decider))
        .orElseGet(() -> noLeader(s));
  }

  private static Considered situation(ApiView s) {
    if (s.leading().isEmpty() || s.definitions().isEmpty()) {
      return noLeader(s);
    }
    PlanInputs inputs = PlanInputs.of(s.definitions().get(), s.record(), s.leading().get(), s.at());
    long revision = s.record().revision().map(Revision::number).orElse(0L);
    return Considered.answered(
        new ClusterSituation(s.at(), revision, inputs.definitions(), inputs.snapshot()));
  }

  private static Considered history(Queries.OfHistory query, ApiView s) {
    Set<String> names = query.resource().map(wanted -> names(wanted, s)).orElse(Set.of());
    List<HistoryEvent> matching =
        s.record().history().stream()
            .filter(e ->
                query.resource().isEmpty()
                    || e.resource()
                        .filter(r -> names.contains(r.value()) || names.contains(r.base()))
                        .isPresent())
            .filter(e -> query.node().isEmpty() || e.node().equals(query.node()))
            .filter(e -> query.since().map(t -> !e.at().isBefore(t)).orElse(true))
            .toList();
    int limit = Math.max(1, query.limit().orElse(HISTORY_DEFAULT));
    boolean more = matching.size() > limit;
    List<HistoryEvent> newest =
        more ? matching.subList(matching.size() - limit, matching.size()) : matching;
    return Considered.answered(new HistoryPage(newest, more));
  }

  /** A resource's history is also that of its parts: a clone's copies, a group's members. */
  private static Set<String> names(ResourceId wanted, ApiView s) {
    Set<String> names = new HashSet<>(Set.of(wanted.value()));
    s.definitions().stream()
        .flatMap(d -> d.resources().values().stream())
        .flatMap(top -> top.withParts().stream())
        .filter(resource -> resource.id().equals(wanted))
        .flatMap(resource -> resource.withParts().stream())
        .forEach(part -> names.add(part.id().value()));
    return names;
  }

  private static Considered fenceChecks(Queries.OfNode query, ApiView s) {
    return s.definitions()
        .filter(d -> d.nodes().containsKey(query.node()))
        .map(d -> Considered.answered(new FenceView(s, d).checks(query.node())))
        .orElseGet(() ->
            Considered.refused(Kind.NOT_FOUND, "no node '" + query.node() + "'", "hactl status"));
  }

  private static Considered lastEnd(Queries.OfNode query, ApiView s) {
    boolean known =
        s.record().nodes().containsKey(query.node())
            || s.definitions().map(d -> d.nodes().containsKey(query.node())).orElse(false);
    return known
        ? Considered.answered(new LastEndHandler(s, query.node()).answer())
        : Considered.refused(Kind.NOT_FOUND, "no node '" + query.node() + "'", "hactl status");
  }

  private static Considered config(Queries.OfRevision query, ApiView s) {
    Optional<Revision> found =
        query
            .revision()
            .map(n -> s.record().revisions().stream().filter(r -> r.number() == n).findFirst())
            .orElseGet(() -> s.record().revision());
    return found
        .map(Considered::answered)
        .orElseGet(() ->
            Considered.refused(
                Kind.NOT_FOUND,
                query
                    .revision()
                    .map(n -> "no revision " + n + " is kept")
                    .orElse("no definitions were applied yet"),
                "hactl config history"));
  }

  private static ConfigRevisions revisions(ApiView s) {
    long current = s.record().revision().map(Revision::number).orElse(0L);
    return new ConfigRevisions(
        current,
        s.record().revisions().reversed().stream()
            .map(
                r -> new ConfigRevisions.ConfigRevision(r.number(), r.at(), r.author(), r.reason()))
            .toList());
  }

  // ---- orders --------------------------------------------------------------------------------

  private Considered preview(Order order, String author, ApiView s) {
    if (s.leading().isEmpty() || s.definitions().isEmpty()) {
      return noLeader(s);
    }
    Definitions definitions = s.definitions().get();
    Considered taken = new CommandHandler(s, definitions, author).take(order);
    if (!(taken instanceof Considered.ToRecord r)) {
      return taken;
    }
    Plan plan = PlanSummaries.planAfter(r.entries(), definitions, s, decider);
    PlanSummary summary = PlanSummaries.of(plan, s);
    SortedMap<NodeName, NodeNeeds> needs = NodeSurvey.of(plan, s);
    return Considered.Asking.of(
        needs, answers -> summary.with(new Shortages(definitions, needs, answers).risks()));
  }

  private static Considered order(Order order, String author, ApiView s) {
    if (s.leading().isEmpty()) {
      return withoutLeader(order, author, s);
    }
    Definitions definitions = s.definitions().orElse(null);
    if (definitions == null) {
      return Considered.refused(Kind.REFUSED, "no definitions yet", "hactl apply FILE");
    }
    return new CommandHandler(s, definitions, author).take(order);
  }

  private static Considered fencePeer(FencePeerRequest request, ApiCall call, ApiView s) {
    if (s.leading().isEmpty() || s.definitions().isEmpty()) {
      return noLeader(s);
    }
    return new ReplicaHandler(s, s.definitions().get(), call).take(request);
  }

  /** Two orders make sense where nobody leads: a person's word, and a person's risk. */
  private static Considered withoutLeader(Order order, String author, ApiView s) {
    Optional<ApiError> doubt = OfflineWords.doubt(order, s);
    if (doubt.isPresent()) {
      return new Considered.Refused(doubt.get());
    }
    return switch (order) {
      case Order.FenceConfirmOrder o ->
          word(
              List.of(new ApiEffect.VouchOff(o.node(), author, o.reason())),
              o.node() + " counts as off on the word of " + author);
      case Order.LeadAloneOrder o -> {
        List<ApiEffect> effects = new ArrayList<>();
        o.off().forEach(n -> effects.add(new ApiEffect.VouchOff(n, author, o.reason())));
        effects.add(new ApiEffect.LeadAlone(author, o.reason()));
        yield word(effects, s.self() + " leads alone on the order of " + author);
      }
      case Order ignored -> noLeader(s);
    };
  }

  private static Considered word(List<ApiEffect> effects, String text) {
    return new Considered.Word(effects, text);
  }

  private static Considered noLeader(ApiView s) {
    if (s.leader().isPresent()) {
      return Considered.refused(
          Kind.NO_QUORUM, "the leader changed meanwhile: it is " + s.leader().get(), "try again");
    }
    String wayOut = s.quorum().waiting().map(w -> w.wayOut()).orElse("hactl status");
    return Considered.refused(Kind.NO_QUORUM, "nobody leads: " + s.quorum().reason(), wayOut);
  }

  private Considered apply(ApplyRequest request, String author, ApiView s) {
    if (s.leading().isEmpty()) {
      return noLeader(s);
    }
    return applyHandler.take(request, author, s, decider);
  }
}
