package ha.daemon.alert;

import ha.api.AlertRelay;
import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Mailbox;
import ha.api.Mailboxes;
import ha.api.RequestError;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shares alert queues with other nodes and relays deliveries through them. */
final class AlertPeers {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration SHARING = Duration.ofSeconds(2);

  /** The timeout of a synchronous delivery. A forwarded call times out after 45 s. */
  static final Duration LONGEST = Duration.ofSeconds(40);

  private static final ApiReply SILENT =
      ApiReply.failed(RequestError.DAEMON_TIMEOUT, "the node did not respond");

  private final NodeName self;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;

  /** The last exchange with each node. Used only by the thread that calls {@link #share}. */
  private final Map<NodeName, Exchange> exchanges = new HashMap<>();

  /** A witness may be stolen, so it is not trusted to mark other nodes' alerts as delivered. */
  private volatile Set<NodeName> witnesses = Set.of();

  private record Exchange(Term term, Mailboxes boxes, MonoTime again) {}

  AlertPeers(NodeName self, Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.api = api;
  }

  void use(Definitions definitions) {
    witnesses = definitions.witnesses();
  }

  /** Exchanges mailboxes with every node whose state may differ. Call from one thread only. */
  void share(AlertView view, AlertStore store) {
    Mailboxes mine = store.shared();
    exchanges.keySet().retainAll(view.others());
    Map<NodeName, CompletableFuture<ApiReply>> asked = new TreeMap<>();
    for (NodeName node : view.others()) {
      Exchange last = exchanges.get(node);
      if (last == null
          || !last.term().equals(view.term())
          || !last.boxes().equals(mine)
          || !view.now().before(last.again())) {
        asked.put(node, ask(Endpoints.SHARE_ALERTS, node, mine, SHARING));
      }
    }
    asked.forEach((node, answer) -> {
      ApiReply reply = answer.join();
      if (reply.succeeded()) {
        Mailboxes theirs = read(node, reply);
        for (String name : mine.byName().keySet()) {
          Mailbox said = theirs.of(name);
          Mailbox believed = witnesses.contains(node) ? said.ofWitness(node, view.at()) : said;
          store.changeShared(boxes -> boxes.with(name, box -> box.merged(believed)));
        }
      }
      Duration pause = reply.succeeded() ? SenderRole.KEEPALIVE_INTERVAL : SHARING.multipliedBy(2);
      exchanges.put(node, new Exchange(view.term(), mine, view.now().plus(pause)));
    });
  }

  /** A malformed reply must not stop this node from sending. */
  private static Mailboxes read(NodeName node, ApiReply reply) {
    try {
      return reply.read(Mailboxes.class);
    } catch (IllegalArgumentException e) {
      LOG.warn("cannot read the alert queue of {}; some alerts may be sent twice", node);
      return Mailboxes.NONE;
    }
  }

  /** Chooses a relay node by round robin. Thread-safe. */
  Optional<NodeName> relayNode(List<NodeName> others, int turn) {
    List<NodeName> able = others.stream().filter(node -> !witnesses.contains(node)).toList();
    return able.isEmpty()
        ? Optional.empty()
        : Optional.of(able.get(Math.floorMod(turn, able.size())));
  }

  /** Asks another node to deliver a message. Empty if it was delivered. Any thread. */
  Optional<DeliveryException> relay(NodeName node, AlertRelay relay) {
    ApiReply reply = ask(Endpoints.RELAY_ALERTS, node, relay, LONGEST.plus(SHARING)).join();
    String why = "the delivery from " + node + " failed";
    if (reply.succeeded()) {
      return Optional.empty();
    } else if (reply.status() == errorKind(DeliveryException.Fault.MESSAGE).httpStatus()) {
      return Optional.of(DeliveryException.invalid(why));
    } else if (reply.status() == errorKind(DeliveryException.Fault.UNKNOWN).httpStatus()) {
      return Optional.of(DeliveryException.refused(why));
    }
    return Optional.of(DeliveryException.unreached(why));
  }

  /** How a relay reports a failure. */
  static ApiError.Kind errorKind(DeliveryException.Fault fault) {
    return switch (fault) {
      case RECIPIENT -> ApiError.Kind.REFUSED;
      case UNKNOWN -> ApiError.Kind.INTERNAL;
      case MESSAGE -> ApiError.Kind.INVALID;
    };
  }

  private <Q extends Record> CompletableFuture<ApiReply> ask(
      Endpoint<Q, ?> endpoint, NodeName node, Q request, Duration timeout) {
    return api.apply(ApiCall.toNode(node, endpoint, request, "had@" + self))
        .completeOnTimeout(SILENT, timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}
