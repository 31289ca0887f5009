package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.QueryString;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.daemon.runtime.config.ConfigLoader;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Lets the features call their daemon's API. */
record DaemonApi(Function<ApiCall, CompletableFuture<ApiReply>> api, String author)
    implements ClusterApi {
  /** Shorter than the time for which a caller waits for the whole request. */
  static final Duration INVENTORY_TIMEOUT = Duration.ofSeconds(35);

  static final ApiError NO_INVENTORY =
      ApiError.of(
          RequestError.DAEMON_TIMEOUT, "LVM, DRBD or the hypervisor did not answer in time");

  private static final int MAX_SUBMISSIONS = 5;

  /** Does not block. */
  <Q extends Record> CompletableFuture<ApiReply> send(Endpoint<Q, ?> endpoint, Q request) {
    return api.apply(
        endpoint.method() == Endpoint.Method.GET
            ? new ApiCall("GET", endpoint.path(), QueryString.of(request), "", author)
            : ApiCall.to(endpoint, Json.text(request), author));
  }

  @Override
  public <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request) throws Refusal {
    return send(endpoint, request).join().orThrow(endpoint.answer());
  }

  @Override
  public <A> A ask(Endpoint<?, A> endpoint) throws Refusal {
    return api.apply(ApiCall.to(endpoint, "", author)).join().orThrow(endpoint.answer());
  }

  @Override
  public Inventories inventories(Map<NodeName, InventoryQuery> queries) {
    Map<NodeName, CompletableFuture<ApiReply>> asked = new TreeMap<>();
    queries.forEach((node, query) ->
        asked.put(
            node,
            api.apply(ApiCall.toNode(node, Endpoints.NODE_STORAGE, query, author))
                .completeOnTimeout(
                    ApiReply.failed(NO_INVENTORY),
                    INVENTORY_TIMEOUT.toMillis(),
                    TimeUnit.MILLISECONDS)));
    Inventories answers = new Inventories(new ArrayList<>(), new TreeMap<>());
    asked.forEach((node, reply) ->
        reply
            .join()
            .deliver(
                HostInventory.class,
                answers.hosts()::add,
                error -> answers.errors().put(node, error)));
    return answers;
  }

  @Override
  public <Q extends Record, A> SortedMap<NodeName, A> askEach(
      List<NodeName> nodes,
      Endpoint<Q, A> endpoint,
      Function<NodeName, Q> query,
      Duration timeout) {
    ApiReply late = ApiReply.failed(RequestError.DAEMON_TIMEOUT, "no answer");
    Map<NodeName, CompletableFuture<ApiReply>> asked = new TreeMap<>();
    for (NodeName node : nodes) {
      asked.put(
          node,
          send(endpoint, query.apply(node))
              .completeOnTimeout(late, timeout.toMillis(), TimeUnit.MILLISECONDS));
    }
    SortedMap<NodeName, A> answers = new TreeMap<>();
    asked.forEach((node, reply) ->
        reply.join().deliver(endpoint.answer(), answer -> answers.put(node, answer), _ -> {}));
    return answers;
  }

  @Override
  public JobAnswer submit(JobRequest request, Inventories inventories) throws Refusal {
    SortedMap<NodeName, String> unanswered = new TreeMap<>();
    inventories.errors().forEach((node, error) -> unanswered.put(node, error.message()));
    for (int attempt = 1; ; attempt++) {
      try {
        return ask(
            Endpoints.SUBMIT_JOB, new JobSubmission(request, inventories.hosts(), unanswered));
      } catch (Refusal e) {
        if (attempt == MAX_SUBMISSIONS || !e.error().is(RequestError.CLUSTER_STATE_CHANGED)) {
          throw e;
        }
        LockSupport.parkNanos(Duration.ofMillis(100L * attempt).toNanos());
      }
    }
  }

  @Override
  public Optional<Definitions> parse(Revision revision) {
    return ConfigLoader.recorded(revision.yaml());
  }
}
