package ha.cli;

import ha.api.ApiClient;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.Reply;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A conversation with the daemon. */
public final class Session {
  /** Whole files are read for them, plans are made, or all nodes have something to do. */
  private static final List<Endpoint<?, ?>> LONG_ONES =
      List.of(
          Endpoints.APPLY,
          Endpoints.PREVIEW,
          Endpoints.EXPLAIN,
          Endpoints.SITUATION,
          Endpoints.CONSOLE,
          Endpoints.START_JOB,
          Endpoints.PLAN_VM_RESIZE,
          Endpoints.RENEW_KEY,
          Endpoints.FENCE_PASSWORD);

  private final ApiClient client;
  private final Duration grace;

  /** Talks to the daemon that {@code context} names. */
  public Session(Context context) {
    this.client = new ApiClient(context.socket(), context.patience());
    this.grace = context.grace();
  }

  /**
   * Asks.
   *
   * @throws CommandFailure if it was not done
   */
  public <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request) {
    // Neither equality of records nor a switch over types: each would take 5 ms of every command.
    boolean takesLong = LONG_ONES.stream().anyMatch(one -> one.path().equals(endpoint.path()));
    Reply<A> reply = client.call(endpoint, request, takesLong ? grace : Duration.ZERO);
    if (reply instanceof Reply.Failed<A> failed) {
      throw new CommandFailure(failed.error());
    }
    return ((Reply.Done<A>) reply).answer();
  }

  /** As {@link #ask(Endpoint, Record)}, for all there is. */
  public <A> A ask(Endpoint<Queries.All, A> endpoint) {
    return ask(endpoint, new Queries.All());
  }

  /** Asks for all there is, and leaves failures to the caller. */
  public <A> Reply<A> attempt(Endpoint<Queries.All, A> endpoint) {
    return attempt(endpoint, new Queries.All());
  }

  /** Asks, and leaves failures to the caller. */
  public <Q extends Record, A> Reply<A> attempt(Endpoint<Q, A> endpoint, Q request) {
    return client.call(endpoint, request);
  }

  /** Asks, with {@code grace} more time than usual, and leaves failures to the caller. */
  public <Q extends Record, A> Reply<A> attempt(
      Endpoint<Q, A> endpoint, Q request, Duration grace) {
    return client.call(endpoint, request, grace);
  }

  /** Has an order recorded. */
  public OrderAccepted order(Order order) {
    return ask(Endpoints.ORDER, new OrderRequest(order));
  }

  /** The revision of that number, else the one in force. */
  public Revision revision(Optional<Long> number) {
    return ask(Endpoints.CONFIG, new Queries.OfRevision(number));
  }

  /** The node whose daemon is talked to: this machine. */
  public NodeName here() {
    return ask(Endpoints.HERE).node();
  }

  /**
   * The definitions in force.
   *
   * @throws CommandFailure if there are none that can be read
   */
  public Definitions definitions() {
    String yaml = revision(Optional.empty()).yaml();
    return YamlReader.definitionsIn("the current configuration", yaml)
        .orElseThrow(() ->
            new CommandFailure(
                ApiError.Kind.INVALID,
                CommandError.INVALID_INPUT_FILE,
                "the current configuration has errors",
                Fix.hactl("config", "show")));
  }

  /** The cluster at this moment. */
  public ClusterStatus status() {
    return ask(Endpoints.STATUS);
  }
}
