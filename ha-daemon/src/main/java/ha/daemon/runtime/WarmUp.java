package ha.daemon.runtime;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.NodeCore;
import ha.core.api.ApiHandler;
import ha.core.api.config.ApplyHandler;
import ha.core.call.ApiCall;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.NodeActivity;
import ha.core.controller.state.NodeReport;
import ha.daemon.runtime.config.ConfigLoader;
import ha.daemon.runtime.messaging.CompactHeartbeat;
import ha.daemon.runtime.messaging.DaemonMessage;
import ha.daemon.runtime.messaging.MessageAdapter;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.MemoryDisk;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.json.JsonText;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.ledger.RestoredStorage;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the JVM before the links open. Code is slow on first use, and a slow member would be
 * declared lost.
 *
 * <p>Two in-memory nodes with a simulated clock form a cluster, start resources and answer
 * requests. Then one fails and is fenced, and the other takes over. This has no external effects.
 */
final class WarmUp {
  private static final NodeName GOES = new NodeName("first");
  private static final NodeName STAYS = new NodeName("second");
  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
  private static final Duration LONGEST_PLAYED = Duration.ofSeconds(20);
  private static final String DEFINITIONS =
      """
      cluster: {name: practice}
      nodes:
        first: {links: [127.0.0.1], fence: [pdu], preference: 1}
        second: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_none}
      resources:
        disk: {agent: stateful, promotable: {promoted-max: 2}, interleave: true}
        images: {agent: dummy, clone: {interleave: true}}
        web: {agent: dummy, live-migration: true, prefers: {first: 100}}
      constraints:
        - order: [disk.promote, images, web]
        - together: [images, disk.promoted]
        - together: [web, images]
      """;

  private final Definitions definitions = ConfigLoader.recorded(DEFINITIONS).orElseThrow();
  private final TreeMap<NodeName, Actor> actors = new TreeMap<>();
  private final long endNanos;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private MonoTime mono = new MonoTime(1_000_000_000L);
  private Instant wall = Instant.EPOCH;
  private final Set<String> active = new HashSet<>();
  private boolean fenced;
  private long calls;
  private int answers;

  /** A simulated node. */
  private record Actor(NodeCore core, LedgerStore store) {}

  private WarmUp(long endNanos) throws IOException {
    this.endNanos = endNanos;
    for (NodeName name : definitions.nodes().keySet()) {
      LedgerStore store = LedgerStore.open(new MemoryDisk(), wall);
      ApiHandler api = new ApiHandler(Scheduler::decide, new ApplyHandler(new YamlReader()::read));
      NodeCore core =
          new Bootstrap(DEFINITIONS, definitions, true, RestoredStorage.NONE)
              .core(name, store, api, mono, wall);
      actors.put(name, new Actor(core, store));
    }
  }

  /**
   * Runs the warm-up with a time limit.
   *
   * @param watched whether a crashed daemon may have left a watchdog running
   */
  static void beforeLinksOpen(boolean watched) {
    Duration longest = Duration.ofSeconds(watched ? 8 : 30);
    long began = System.nanoTime();
    End end = run(longest);
    LOG.debug("warm-up took {} ms", Duration.ofNanos(System.nanoTime() - began).toMillis());
    switch (end) {
      case WHOLE -> {}
      case OUT_OF_TIME ->
          LOG.info("this server is slow: the warm-up was stopped after {}", longest);
      case STUCK -> LOG.warn("Bug: the warm-up did not finish");
    }
  }

  enum End {
    WHOLE,
    /** The CPU was too slow to finish. The most important steps run first. */
    OUT_OF_TIME,
    /** A bug. */
    STUCK
  }

  /**
   * Runs the simulation.
   *
   * @param longest the limit in real time
   */
  static End run(Duration longest) {
    try {
      WarmUp practice = new WarmUp(System.nanoTime() + longest.toNanos());
      return practice.play() ? End.WHOLE : practice.isOutOfTime() ? End.OUT_OF_TIME : End.STUCK;
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory cannot fail", e);
    }
  }

  private boolean play() {
    if (!passUntil(this::isSettled)) {
      return false;
    }
    ask(Endpoints.STATUS, "");
    Order move =
        new Order.MigrateOrder(new ResourceId("web"), Optional.of(STAYS), Optional.empty(), "");
    ask(Endpoints.ORDER, Json.text(new OrderRequest(move)));
    if (!passUntil(() -> isSettled() && answers == 2)) {
      return false;
    }
    Order standby = new Order.StandbyOrder(GOES, true, Optional.empty(), "practice");
    ask(Endpoints.ORDER, Json.text(new OrderRequest(standby)));
    if (!passUntil(() -> isSettled() && answers == 3)) {
      return false;
    }
    actors.remove(GOES);
    return passUntil(() -> fenced && isSettled());
  }

  private boolean isOutOfTime() {
    return System.nanoTime() - endNanos > 0;
  }

  /** Whether there is a leader, resources are active, and no actions remain. */
  private boolean isSettled() {
    return actors.values().stream()
        .map(Actor::core)
        .anyMatch(core ->
            core.controller().isSettled()
                && core.apiView().leading().isPresent()
                && Objects.requireNonNull(actors.get(STAYS)).core().activity()
                    == NodeActivity.SOMETHING);
  }

  private boolean passUntil(BooleanSupplier over) {
    Duration tick = definitions.cluster().heartbeat().dividedBy(2);
    MonoTime end = mono.plus(LONGEST_PLAYED);
    while (!over.getAsBoolean()) {
      if (!mono.before(end) || isOutOfTime()) {
        return false;
      }
      mono = mono.plus(tick);
      wall = wall.plus(tick);
      actors.keySet().forEach(n -> later(n, new CoreEvent.Tick()));
      settle();
    }
    return true;
  }

  private void later(NodeName name, CoreEvent event) {
    waiting.add(() -> step(name, event));
  }

  private void settle() {
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  private void step(NodeName name, CoreEvent event) {
    Actor actor = actors.get(name);
    if (actor != null) {
      actor.core().step(event, mono, wall).forEach(effect -> carryOut(name, actor, effect));
    }
  }

  private void ask(Endpoint<?, ?> endpoint, String body) {
    later(STAYS, new CoreEvent.Called(++calls, ApiCall.to(endpoint, body, "root@" + STAYS)));
    settle();
  }

  private void carryOut(NodeName name, Actor actor, CoreEffect effect) {
    switch (effect) {
      case CoreEffect.OfAgreement(AgreementEffect.Beat e) -> {
        for (NodeName to : actors.keySet()) {
          if (!to.equals(name) && e.isFor(to)) {
            // The first heartbeats use JSON, because the peer's version is unknown.
            if (e.message().echoes().isEmpty()) {
              send(name, to, new DaemonMessage.Peer(e.life(), e.message()));
            } else {
              send(name, to, CompactHeartbeat.write(e.life(), e.message()));
            }
          }
        }
      }
      case CoreEffect.OfAgreement(AgreementEffect.Send e) ->
          send(name, e.to(), new DaemonMessage.Peer(e.life(), e.message()));
      case CoreEffect.SendController e ->
          send(name, e.to(), new DaemonMessage.Controller(e.message()));
      case CoreEffect.ForwardCall e ->
          send(
              name,
              e.to(),
              new DaemonMessage.Call(e.number(), e.call(), List.of(), Optional.of(e.term())));
      case CoreEffect.ForwardAnswer e ->
          send(name, e.to(), new DaemonMessage.Reply(e.number(), e.reply()));
      case CoreEffect.RunOnWorker e -> later(name, e.work().get());
      case CoreEffect.Answer e -> answers += e.reply().succeeded() ? 1 : 0;
      case CoreEffect.OfAgreement(AgreementEffect.Persist e) -> {
        persist(actor, e);
        if (e.write() instanceof DiskWrite.Append append) {
          asIfToAThird(actor, append.entries());
        }
        later(name, new CoreEvent.ForAgreement(new AgreementEvent.Persisted(e.ticket())));
      }
      case CoreEffect.RunAgent e -> {
        later(name, ended(name, e));
        later(name, new CoreEvent.AttributeSet("promotion-disk", Optional.of("10")));
      }
      case CoreEffect.Fence e -> {
        fenced = true;
        LedgerEntry order =
            new LedgerEntry.FenceOrdered(wall, e.node(), e.incarnation(), e.reason());
        asIfToAThird(actor, List.of(new LogEntry(1, Term.NONE, order)));
        WarmUpFence.of(e, mono)
            .forEach(heard -> later(name, new CoreEvent.FenceProgressed(e.request(), heard)));
      }
      case CoreEffect ignored -> {}
    }
  }

  /** Serializes and parses the message, to warm up the codec too. */
  private void send(NodeName from, NodeName to, DaemonMessage frame) {
    send(from, to, Json.bytes(frame));
  }

  private void send(NodeName from, NodeName to, byte[] payload) {
    later(to, MessageAdapter.event(from, MessageAdapter.read(payload)));
  }

  /** Exercises the parsing of entries and reports that a failover with three nodes needs. */
  private static void asIfToAThird(Actor actor, List<LogEntry> entries) {
    PeerMessage append = new PeerMessage.Append(Term.NONE, Position.START, entries, 0);
    MessageAdapter.read(Json.bytes(new DaemonMessage.Peer(actor.core().incarnation(), append)));
    NodeReport.of(JsonText.of(actor.core().controller().report()));
  }

  private static void persist(Actor actor, AgreementEffect.Persist effect) {
    try {
      actor.store().perform(effect.write());
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory cannot fail", e);
    }
  }

  private CoreEvent ended(NodeName name, CoreEffect.RunAgent run) {
    PlannedAction.Operation a = run.request().action();
    boolean runs = active.contains(a.resource() + "@" + name);
    switch (a.operation()) {
      case "start", "migrate_from" -> active.add(a.resource() + "@" + name);
      case "stop", "migrate_to" -> active.remove(a.resource() + "@" + name);
      case String ignored -> {}
    }
    boolean looks = a.operation().equals("monitor");
    int code = !looks ? OcfExitCode.OK : runs ? a.expectedExitCode() : OcfExitCode.NOT_RUNNING;
    return new CoreEvent.OperationEnded(
        Optional.of(run.request().operationId()),
        OperationRecord.of(
            a,
            OperationRecord.Status.DONE,
            code,
            "",
            Optional.of(wall),
            Optional.of(Duration.ZERO)));
  }
}
