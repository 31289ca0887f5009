package ha.jobs;

import ha.api.Endpoint;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** An API that answers only the endpoints that a test has set up. */
public final class ScriptedApi implements ClusterApi {
  private final Map<Endpoint<?, ?>, Object> answers = new HashMap<>();
  public final List<Record> requests = new ArrayList<>();

  public <A> ScriptedApi answering(Endpoint<?, A> endpoint, A answer) {
    answers.put(endpoint, answer);
    return this;
  }

  @Override
  public <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request) {
    requests.add(Json.read(Json.text(request), request.getClass()));
    return ask(endpoint);
  }

  @Override
  public <A> A ask(Endpoint<?, A> endpoint) {
    return endpoint.answer().cast(Objects.requireNonNull(answers.get(endpoint), endpoint.path()));
  }

  @Override
  public Optional<Definitions> parse(Revision revision) {
    return YamlReader.definitionsIn("cluster.yaml", revision.yaml());
  }

  @Override
  public JobAnswer submit(JobRequest request, Inventories inventories) {
    throw new AssertionError("unexpected job: " + request);
  }

  @Override
  public Inventories inventories(Map<NodeName, InventoryQuery> queries) {
    throw new AssertionError("unexpected queries: " + queries);
  }

  @Override
  public <Q extends Record, A> SortedMap<NodeName, A> askEach(
      List<NodeName> nodes,
      Endpoint<Q, A> endpoint,
      Function<NodeName, Q> query,
      Duration timeout) {
    throw new AssertionError("unexpected query: " + endpoint.path());
  }
}
