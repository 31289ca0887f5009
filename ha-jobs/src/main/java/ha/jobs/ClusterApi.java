package ha.jobs;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** The daemon's API, with one caller's name. Its methods block, so the core must not call them. */
public interface ClusterApi {
  /** The servers' answers to their inventory queries. */
  record Inventories(List<HostInventory> hosts, SortedMap<NodeName, ApiError> errors) {}

  <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request) throws Refusal;

  /** A query without parameters. */
  <A> A ask(Endpoint<?, A> endpoint) throws Refusal;

  /** Asks the nodes in parallel. */
  Inventories inventories(Map<NodeName, InventoryQuery> queries);

  /** Sends a query that names its node to several nodes in parallel. Omits those that fail. */
  <Q extends Record, A> SortedMap<NodeName, A> askEach(
      List<NodeName> nodes, Endpoint<Q, A> endpoint, Function<NodeName, Q> query, Duration timeout);

  /** Has the leader plan a job. */
  JobAnswer submit(JobRequest request, Inventories inventories) throws Refusal;

  Optional<Definitions> parse(Revision revision);

  /** Asks the leader, because this node may not have applied the latest revision yet. */
  default Optional<Definitions> configuration() throws Refusal {
    return parse(ask(Endpoints.CONFIG));
  }

  default List<NodeName> onlineServers() throws Refusal {
    return ask(Endpoints.STATUS).onlineServers();
  }
}
