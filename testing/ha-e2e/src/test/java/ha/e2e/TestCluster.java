package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiClient;
import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.FenceHistory.Outcome;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.RequestError;
import ha.api.ResourceStatus.State;
import ha.cli.Hactl;
import ha.e2e.history.Happening;
import ha.e2e.history.History;
import ha.model.NodeName;
import ha.model.ledger.HistoryEvent;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Controls and queries a cluster of real daemons. */
final class TestCluster implements AutoCloseable {
  /** Generous: the machine may be busy, and a daemon's start alone may take seconds. */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration POLL = Duration.ofMillis(100);

  /** After this timeout another node is queried, because a frozen node does not respond. */
  private static final Duration QUESTION = Duration.ofSeconds(5);

  private static final Duration CALL = Duration.ofSeconds(40);

  private final Site site;
  private final Map<String, TestNode> nodes = new LinkedHashMap<>();
  private final Client client;

  /** Cleans up if the build is interrupted. */
  private final Thread atExit = Thread.ofPlatform().unstarted(this::stopAll);

  TestCluster(int count, Site.Fencing fencing) {
    site = Site.create(count, fencing);
    site.nodes().forEach(n -> nodes.put(n, new TestNode(n, site)));
    client = new Client(site);
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  Site site() {
    return site;
  }

  Client client() {
    return client;
  }

  TestNode node(String name) {
    return Optional.ofNullable(nodes.get(name)).orElseThrow();
  }

  List<TestNode> nodes() {
    return List.copyOf(nodes.values());
  }

  /** Another node than these. */
  TestNode other(String... names) {
    return nodes.values().stream()
        .filter(n -> !List.of(names).contains(n.name()))
        .findFirst()
        .orElseThrow();
  }

  /** Starts every daemon and waits until all is well. */
  void start() {
    nodes.values().forEach(TestNode::startDaemon);
    awaitWhole();
  }

  /**
   * Runs an action on all nodes in parallel. It avoids the test threads, which would start another
   * test while they wait.
   */
  void atOnce(Consumer<TestNode> what) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture.allOf(
              nodes.values().stream()
                  .map(node -> CompletableFuture.runAsync(() -> what.accept(node), threads))
                  .toArray(CompletableFuture[]::new))
          .join();
    }
  }

  // ---- queries -------------------------------------------------------------------------------

  <Q extends Record, A> Reply<A> call(String asked, Endpoint<Q, A> endpoint, Q request) {
    return call(asked, CALL, endpoint, request);
  }

  private <Q extends Record, A> Reply<A> call(
      String asked, Duration timeout, Endpoint<Q, A> endpoint, Q request) {
    return new ApiClient(site.socket(asked), timeout).call(endpoint, request);
  }

  Optional<ClusterStatus> status(String asked) {
    return call(asked, QUESTION, Endpoints.STATUS, new Queries.All())
            instanceof Reply.Done<ClusterStatus> d
        ? Optional.of(d.answer())
        : Optional.empty();
  }

  /** Waits until the node's status is as wanted. */
  ClusterStatus await(String asked, String what, Predicate<ClusterStatus> wanted) {
    return awaitAny(what, wanted, node(asked));
  }

  /** Waits until some node's status is as wanted. */
  ClusterStatus awaitAny(String what, Predicate<ClusterStatus> wanted) {
    return awaitAny(what, wanted, nodes.values().toArray(TestNode[]::new));
  }

  private ClusterStatus awaitAny(String what, Predicate<ClusterStatus> wanted, TestNode... asked) {
    AtomicReference<Optional<ClusterStatus>> found = new AtomicReference<>(Optional.empty());
    AtomicReference<Optional<ClusterStatus>> last = new AtomicReference<>(Optional.empty());
    try {
      await(
          what,
          () -> {
            for (TestNode node : asked) {
              Optional<ClusterStatus> seen =
                  node.daemonIsAlive() ? status(node.name()) : Optional.empty();
              if (seen.isPresent()) {
                last.set(seen);
                if (wanted.test(seen.get())) {
                  found.set(seen);
                  return true;
                }
              }
            }
            return false;
          });
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; last status: " + last.get(), e);
    }
    return found.get().orElseThrow();
  }

  /**
   * Waits for fence attempts in progress. They are not aborted, but time out if the BMC is
   * unreachable. Afterwards, no node may be about to fence one that has returned.
   */
  static void letAttemptsEnd() {
    letPass(Duration.ofSeconds(7));
  }

  /** Time in which nothing must happen. */
  static void letPass(Duration time) {
    Awaitility.await().pollDelay(time).atMost(PATIENCE).until(() -> true);
  }

  static void await(String what, java.util.concurrent.Callable<Boolean> condition) {
    try {
      Awaitility.await(what)
          .atMost(PATIENCE)
          .pollInterval(POLL)
          .pollInSameThread()
          .until(condition);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("in vain: " + what, e);
    }
  }

  /**
   * Waits until all nodes are members, the cluster is settled and the service responds. Every node
   * must report that, because a single one may not have noticed the latest fault yet.
   */
  ClusterStatus awaitWhole() {
    List<ClusterStatus> whole =
        nodes.keySet().stream()
            .map(n -> await(n, n + " says that the cluster is whole", TestCluster::isWhole))
            .toList();
    await("the service answers", () -> client.answeredBy().isPresent());
    return whole.getLast();
  }

  static boolean isWhole(ClusterStatus status) {
    return status.nodes().stream().map(NodeStatus::standing).allMatch(s -> s == Standing.MEMBER)
        && status.settled()
        && webNode(status).isPresent();
  }

  static Optional<String> webNode(ClusterStatus status) {
    return nodeWith(status, Site.WEB, State.STARTED);
  }

  /** Node on which the resource is in this state. */
  static Optional<String> nodeWith(ClusterStatus status, String resource, State state) {
    return status.allResources().stream()
        .filter(r -> r.id().value().equals(resource))
        .flatMap(r -> r.instances().stream())
        .filter(i -> i.state() == state)
        .flatMap(i -> i.node().stream())
        .map(NodeName::value)
        .findFirst();
  }

  /** Node that runs the service now. */
  String webNode() {
    return webNode(awaitAny("the service runs", s -> webNode(s).isPresent())).orElseThrow();
  }

  String leader() {
    return awaitAny("somebody leads", s -> s.leader().isPresent()).leader().orElseThrow().value();
  }

  static Standing standing(ClusterStatus status, String node) {
    return status.nodes().stream()
        .filter(n -> n.name().value().equals(node))
        .map(NodeStatus::standing)
        .findFirst()
        .orElseThrow();
  }

  /** Waits until the service runs and responds on another node. */
  void awaitWebElsewhere(String than) {
    awaitAny(
        "web runs elsewhere than on " + than,
        s -> webNode(s).filter(n -> !n.equals(than)).isPresent());
    await(
        "web answers from elsewhere",
        () -> client.answeredBy().filter(n -> !n.equals(than)).isPresent());
  }

  /** How often a node was reset by its watchdog. */
  long resets() {
    return history().stream().filter(h -> h.detail().contains("the watchdog resets")).count();
  }

  /** The number of confirmed fences of a node. */
  long fencings(String of) {
    // The queried node may be powered off at any moment.
    AtomicReference<Optional<FenceHistory>> told = new AtomicReference<>(Optional.empty());
    await(
        "somebody tells of fencings",
        () -> {
          told.set(
              nodes.values().stream()
                  .filter(TestNode::daemonIsAlive)
                  .map(n -> call(n.name(), Endpoints.FENCE_HISTORY, new Queries.All()))
                  .flatMap(r ->
                      r instanceof Reply.Done<FenceHistory> d
                          ? Stream.of(d.answer())
                          : Stream.empty())
                  .findFirst());
          return told.get().isPresent();
        });
    return told.get().orElseThrow().fencings().stream()
        .filter(f -> f.node().value().equals(of) && f.outcome() == Outcome.CONFIRMED)
        .map(FenceRecord::ordered)
        .count();
  }

  /** The lines of what {@code hactl history} shows. */
  List<String> historyText(String asked) {
    Queries.OfHistory all =
        new Queries.OfHistory(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    return request(asked, Endpoints.HISTORY, all).events().stream()
        .map(HistoryEvent::text)
        .toList();
  }

  /** Runs {@code hactl} on a node as a separate process. */
  Tool.Result hactl(String on, String... arguments) {
    return hactlTyping("", on, arguments);
  }

  /** As {@link #hactl}, with something on its standard input. */
  Tool.Result hactlTyping(String input, String on, String... arguments) {
    List<String> command = DaemonProgram.command(Hactl.class);
    command.addAll(List.of(arguments));
    command.addAll(List.of("--socket", site.socket(on).toString()));
    return Tool.feed(input, command.toArray(String[]::new));
  }

  // ---- requests ------------------------------------------------------------------------------

  /**
   * A request that must succeed. On a busy machine, a stalled daemon can cause an election at any
   * time. The cluster refuses requests meanwhile, and changes nothing, so they are repeated.
   */
  <Q extends Record, A> A request(String asked, Endpoint<Q, A> endpoint, Q request) {
    return done(
        Awaitility.await("a leader for " + endpoint.path())
            .pollDelay(Duration.ZERO)
            .pollInterval(POLL)
            .pollInSameThread()
            .atMost(PATIENCE)
            .until(
                () -> call(asked, endpoint, request),
                reply ->
                    !(reply instanceof Reply.Failed<A>(ApiError error)
                        && error.is(RequestError.NO_LEADER))));
  }

  static <A> A done(Reply<A> reply) {
    return switch (reply) {
      case Reply.Done<A>(A answer) -> answer;
      case Reply.Failed<A>(ApiError error) -> throw new AssertionError("refused: " + error);
    };
  }

  static ApiError refused(Reply<?> reply) {
    return switch (reply) {
      case Reply.Done<?> done -> throw new AssertionError("was done: " + done);
      case Reply.Failed<?>(ApiError error) -> error;
    };
  }

  OrderAccepted order(String asked, Order order) {
    return request(asked, Endpoints.ORDER, new OrderRequest(order));
  }

  /** Applies a configuration with one more resource; returns the new revision. */
  long applyWith(String asked, String resource) {
    return apply(asked, "  " + resource + ": {agent: dummy}\n");
  }

  /** Applies a configuration with additional resource lines, and returns the new revision. */
  long apply(String asked, String more) {
    String yaml = site.definitions(more);
    ApplyAnswer answer =
        request(
            asked,
            Endpoints.APPLY,
            new ApplyRequest("e2e.yaml", yaml, false, Optional.empty(), "test"));
    return answer.revision().orElseThrow(() -> new AssertionError("not applied: " + answer));
  }

  /**
   * Like {@link #applyWith}, but retries until the change is acknowledged. A failed attempt may
   * still have been committed.
   */
  long applyWithRetries(String asked, String resource) {
    AtomicReference<Long> revision = new AtomicReference<>(0L);
    // Too long for the free space in a file's last block, so that a full disk rejects it.
    String yaml =
        site.definitions("  " + resource + ": {agent: dummy}\n") + "\n# " + "-".repeat(9000) + "\n";
    await(
        resource + " is applied",
        () -> {
          Reply<ApplyAnswer> reply =
              call(
                  asked,
                  Endpoints.APPLY,
                  new ApplyRequest("e2e.yaml", yaml, false, Optional.empty(), "test"));
          if (reply instanceof Reply.Done<ApplyAnswer> d) {
            revision.set(d.answer().revision().orElse(d.answer().base()));
          }
          return reply instanceof Reply.Done<ApplyAnswer>;
        });
    return revision.get();
  }

  static boolean runs(ClusterStatus status, String resource) {
    return nodeWith(status, resource, State.STARTED).isPresent();
  }

  // ---- observed history ----------------------------------------------------------------------

  List<Happening> history() {
    return site.storage().history().read();
  }

  /** How often the service began, on all nodes together. */
  long starts() {
    return history().stream()
        .filter(h -> h.kind() == Happening.Kind.START_END && h.resource().equals(Site.WEB))
        .count();
  }

  /** Adds a human-readable note to the history. */
  void note(String text) {
    site.storage().history().add(Happening.of(System.nanoTime(), Happening.Kind.NOTE, "-", text));
  }

  /** Checks that no resource ran twice, started too early, or acted when it must not. */
  void checkHistory() {
    List<Happening> authority = new ArrayList<>();
    site.nodes().forEach(n -> authority.addAll(DaemonLog.authority(n, site.text(n))));
    assertThat(site.storage().violations(authority, Site.WEB)).as("violations").isEmpty();
  }

  /** The history and the logs, for diagnosis. */
  String story() {
    return "==== history of " + site.root() + "\n" + History.shown(history()) + "\n" + site.logs();
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    stopAll();
  }

  private void stopAll() {
    client.close();
    atOnce(TestNode::close);
  }
}
