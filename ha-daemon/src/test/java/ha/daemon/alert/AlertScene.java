package ha.daemon.alert;

import ha.api.AlertMessage;
import ha.api.ClusterStatus.DownService;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.StatusProblem;
import ha.core.api.Routes;
import ha.core.api.status.AlertFailures;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.jobs.NodeServices;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AlertDefinition;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** Three nodes and one recipient in virtual time. */
final class AlertScene implements AutoCloseable {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final NodeName CAROL = new NodeName("carol");

  /** The messages that the recipient accepted, and all that were sent to it. */
  final List<AlertMessage> taken = new CopyOnWriteArrayList<>();

  final List<AlertMessage> offered = new CopyOnWriteArrayList<>();
  final Map<NodeName, String> failing = new ConcurrentHashMap<>();
  final List<LedgerEntry> recordedDeliveries = new CopyOnWriteArrayList<>();

  /** Whether the recipient accepts a message from a node. */
  volatile BiPredicate<NodeName, AlertMessage> takes = (_, _) -> true;

  /** Sees each message before {@link #takes}, and may fail in any way. */
  volatile BiFunction<NodeName, AlertMessage, Optional<DeliveryException>> errors =
      (_, _) -> Optional.empty();

  /** The result of an accepted message. */
  volatile Receipt receipt = Receipt.ACCEPTED;

  /** Whether the recipient refuses a verification. */
  volatile boolean refusesLogin;

  /** The time of the latest rehearsal. */
  Instant rehearsal = Instant.EPOCH;

  /** Also send through the transport that the configuration names. */
  volatile boolean realTransport;

  /** Replaces the real responses of a node. */
  final Map<NodeName, ApiReply> lies = new ConcurrentHashMap<>();

  Optional<NodeName> leader = Optional.of(ALICE);
  List<StatusProblem> problems = List.of();
  List<DownService> down = List.of();
  boolean settled = true;

  private final Path directory;
  private final Definitions definitions;
  private final SortedMap<NodeName, Alerting> nodes = new ConcurrentSkipListMap<>();
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final List<CoreEffect.AlertEntry> ledger = new ArrayList<>();
  private final AtomicLong seconds = new AtomicLong();
  private ClusterRecord record = ClusterRecord.EMPTY;
  private Term term = new Term(1);

  AlertScene(Path directory, String recipient) {
    this(directory, recipient, "member");
  }

  AlertScene(Path directory, String recipient, String carol) {
    this.directory = directory;
    String yaml =
        """
        cluster: {name: night, fencing: false}
        nodes:
          alice: {links: [10.0.0.1]}
          bob: {links: [10.0.0.2]}
          carol: {links: [10.0.0.3], kind: %s}
        alerts: {pager: %s}
        """
            .formatted(carol, recipient);
    definitions = new YamlReader().lenient().read("test", yaml).definitions().orElseThrow();
    SortedMap<NodeName, Incarnation> all = new TreeMap<>();
    for (NodeName node : List.of(ALICE, BOB, CAROL)) {
      all.put(node, new Incarnation(1));
      start(node);
    }
    record =
        record.apply(new Position(term, 1), new LedgerEntry.TermBegan(wall(), term, ALICE, all));
  }

  Instant wall() {
    return Instant.parse("2026-03-01T03:00:00Z").plusSeconds(seconds.get());
  }

  private MonoTime now() {
    return new MonoTime(Duration.ofSeconds(seconds.get()).toNanos());
  }

  /** Starts a daemon, which replays the log. */
  void start(NodeName node) {
    AlertSender.Context context =
        new AlertSender.Context(
            new AlertStore(directory.resolve(node.value())),
            new AlertPeers(node, this::call),
            (name, value) -> setAttribute(node, name, value),
            () -> {},
            work -> {
              Thread thread = Thread.ofPlatform().unstarted(work);
              threads.add(thread);
              return thread;
            },
            this::now,
            this::wall);
    Alerting alerting = new Alerting(node, channel -> new Taker(node, channel), context);
    alerting.use(definitions);
    ledger.forEach(alerting::take);
    nodes.put(node, alerting);
  }

  private void setAttribute(NodeName node, String name, Optional<String> value) {
    if (name.equals(AlertFailures.attribute("pager"))) {
      failing.compute(node, (_, _) -> value.orElse(null));
    } else {
      recordedDeliveries.add(new LedgerEntry.AttributeChanged(wall(), node, name, value, "agent"));
    }
  }

  void stop(NodeName node) throws InterruptedException {
    Objects.requireNonNull(nodes.remove(node)).close();
  }

  void leads(NodeName node) {
    leader = Optional.of(node);
    term = term.next();
  }

  void commit(LedgerEntry entry) {
    ClusterRecord before = record;
    record = before.apply(new Position(term, before.position().index() + 1), entry);
    ledger.add(new CoreEffect.AlertEntry(entry, before, record, definitions));
    nodes.values().forEach(node -> node.take(ledger.getLast()));
  }

  void fails(String resource) {
    failsAt(resource, wall());
  }

  void failsAt(String resource, Instant at) {
    failsWith(resource, at, "gone");
  }

  void failsWith(String resource, Instant at, String reason) {
    commit(
        new LedgerEntry.OperationFailed(
            at,
            new ResourceId(resource),
            BOB,
            "monitor",
            Duration.ofSeconds(10),
            7,
            reason,
            false,
            Optional.empty(),
            Optional.empty()));
  }

  void ended(NodeName node, OperationRecord result) {
    Objects.requireNonNull(nodes.get(node)).take(new CoreEffect.AlertResult(result, definitions));
  }

  /** Advances the time without running any node. */
  void skip(int count) {
    seconds.addAndGet(count);
  }

  /** Advances the time, and runs each node once a second. */
  void pass(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      seconds.incrementAndGet();
      for (Map.Entry<NodeName, Alerting> node : nodes.entrySet()) {
        NodeName self = node.getKey();
        List<NodeName> others =
            nodes.keySet().stream().filter(other -> !other.equals(self)).toList();
        node.getValue()
            .check(
                new AlertView(
                    now(),
                    wall(),
                    self,
                    term,
                    leader,
                    settled,
                    others,
                    nodes.firstKey().equals(self),
                    problems,
                    down));
        node.getValue().verifyRecipients(rehearsal);
        for (Thread thread = threads.poll(); thread != null; thread = threads.poll()) {
          thread.join();
        }
      }
    }
  }

  /** The headlines of all accepted alerts. */
  List<String> told() {
    return taken.stream().flatMap(m -> m.alerts().stream()).map(AlertText::headline).toList();
  }

  private CompletableFuture<ApiReply> call(ApiCall call) {
    NodeName node = QueryString.read(call.query(), Queries.OfNode.class).node();
    return CompletableFuture.completedFuture(
        lies.getOrDefault(
            node,
            Routes.answerLocally(call, NodeServices.of(Objects.requireNonNull(nodes.get(node))))));
  }

  @Override
  public void close() {
    for (NodeName node : List.copyOf(nodes.keySet())) {
      try {
        stop(node);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private final class Taker implements Transport {
    private final NodeName from;

    private final AlertDefinition.Channel channel;

    Taker(NodeName from, AlertDefinition.Channel channel) {
      this.from = from;
      this.channel = channel;
    }

    private Optional<Transport> real() {
      return realTransport && channel instanceof AlertDefinition.ByWebhook webhook
          ? Optional.of(new Webhook(webhook, directory, new ProxySettings(Map.of())))
          : Optional.empty();
    }

    @Override
    public boolean fits(AlertMessage message) {
      return real().map(transport -> transport.fits(message)).orElse(true);
    }

    @Override
    public Receipt deliver(AlertMessage message, Duration timeout)
        throws DeliveryException, InterruptedException {
      offered.add(message);
      Optional<DeliveryException> error = errors.apply(from, message);
      if (error.isPresent()) {
        throw error.get();
      }
      if (real().isPresent()) {
        real().get().deliver(message, timeout);
      }
      if (!takes.test(from, message)) {
        throw DeliveryException.refused("no");
      }
      taken.add(message);
      return receipt;
    }

    @Override
    public void verify(Duration timeout) throws DeliveryException {
      if (refusesLogin) {
        throw DeliveryException.unreached("rejected the login");
      }
    }

    @Override
    public String where() {
      return "here";
    }
  }
}
