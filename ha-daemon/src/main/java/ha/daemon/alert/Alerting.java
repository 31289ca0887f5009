package ha.daemon.alert;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.AlertRelay;
import ha.api.FailoverReadiness;
import ha.api.Here;
import ha.api.Mailboxes;
import ha.api.NodeAlerts;
import ha.core.api.LocalHandlers;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.core.controller.event.CoreEffect;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.definition.Definitions;
import ha.model.job.RehearsalResult;
import ha.model.key.Spelling;
import ha.model.ledger.Rehearsals;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The alerts of one node. It queues alerts for events, and each call of {@link #check} checks the
 * problems and starts deliveries. Thread-safe and blocking; only one thread calls {@link #check}.
 */
public final class Alerting implements LocalHandlers.AlertCalls {
  private static final Duration CLOSING = Duration.ofSeconds(3);

  /** The time allowed for a starting daemon to replay old configurations. */
  private static final Duration CATCHING_UP = Duration.ofSeconds(10);

  private final NodeName self;
  private final Function<AlertDefinition.Channel, Transport> transports;
  private final AlertSender.Context context;
  private final AlertStore store;
  private final SenderRole role;
  private final String incarnation;
  private final AtomicLong numbers = new AtomicLong();
  private final SortedMap<String, AlertSender> senders = new ConcurrentSkipListMap<>();
  private volatile String cluster = "";
  private volatile boolean sends;
  private volatile MonoTime redefined;
  private Optional<AlertView> lastView = Optional.empty();
  private Optional<Instant> lastRehearsal = Optional.empty();

  /**
   * Loads the stored alerts.
   *
   * @param api answers calls, forwarding them to their target nodes
   * @param attributes sets or removes an attribute of this node
   * @param changed called when {@link #check} should run again
   */
  public static Alerting open(
      NodeConfig config,
      Function<ApiCall, CompletableFuture<ApiReply>> api,
      BiConsumer<String, Optional<String>> attributes,
      Runnable changed) {
    Commands commands = CommandRunner.system(CommandJournal.none());
    AlertStore store = new AlertStore(config.stateDirectory().resolve("alerts"));
    return new Alerting(
        config.node(),
        channel -> Transport.of(channel, config.directory(), commands),
        new AlertSender.Context(
            store,
            new AlertPeers(config.node(), api),
            attributes,
            changed,
            Thread.ofPlatform().daemon().name("alert").factory(),
            MonoClock.SYSTEM,
            InstantSource.system()));
  }

  Alerting(
      NodeName self,
      Function<AlertDefinition.Channel, Transport> transports,
      AlertSender.Context context) {
    this.self = self;
    this.transports = transports;
    this.context = context;
    this.store = context.store();
    this.redefined = context.clock().now();
    this.role = new SenderRole(redefined);
    this.incarnation = self + " " + context.wall().millis();
  }

  /** Updates the recipients. Those that remain keep their pending alerts. */
  public synchronized void use(Definitions definitions) {
    cluster = definitions.cluster().name();
    context.peers().use(definitions);
    Map.copyOf(senders)
        .forEach((name, sender) -> {
          if (!sender.definition().equals(definitions.alerts().get(name))) {
            redefined = context.clock().now();
            senders.remove(name);
            sender.dismiss();
          }
        });
    definitions
        .alerts()
        .forEach((name, alert) ->
            senders.computeIfAbsent(
                name,
                _ -> new AlertSender(name, alert, transports.apply(alert.channel()), context)));
  }

  /** Counts the test mail of a setup as a test of the recipient that has those settings. */
  public void record(MailTrials trials) {
    for (AlertSender sender : senders.values()) {
      trials
          .take(sender.definition().channel())
          .ifPresent(test -> sender.passed(test.receipt(), test.at()));
    }
  }

  /** Queues the alerts for an event. */
  public void take(CoreEffect.AlertInput told) {
    Instant now = context.wall().instant();
    List<Alert> alerts =
        switch (told) {
          case CoreEffect.AlertEntry e -> EventAlerts.of(e);
          case CoreEffect.AlertResult e ->
              EventAlerts.of(e.result(), self, id(incarnation + " results"), now).stream().toList();
        };
    told.definitions()
        .alerts()
        .forEach((name, recipient) -> {
          List<Alert> wanted =
              alerts.stream()
                  .filter(a -> wants(recipient, a) && !DroppedAlerts.isExpired(recipient, a, now))
                  .toList();
          if (!wanted.isEmpty() && told instanceof CoreEffect.AlertResult) {
            store.changeOwn(boxes -> boxes.with(name, box -> DroppedAlerts.add(name, box, wanted)));
          } else if (!wanted.isEmpty()) {
            store.changeShared(
                boxes -> boxes.with(name, box -> DroppedAlerts.add(name, box, wanted)));
          }
        });
  }

  private static boolean wants(AlertDefinition recipient, Alert alert) {
    return recipient.kinds().contains(alert.kind())
        && (alert.kind() != AlertKind.ATTRIBUTE
            || recipient.attributes().isEmpty()
            || recipient.attributes().contains(alert.details().get("attribute_name")));
  }

  private Alert.Serial id(String source) {
    return new Alert.Serial(source, numbers.incrementAndGet());
  }

  /** Checks the current problems and starts the deliveries that are due. */
  public void check(ApiView view, Optional<FailoverReadiness> failover, boolean checkPending) {
    check(AlertView.of(view, failover, checkPending, context.clock().now()));
    view.definitions()
        .filter(definitions -> !definitions.witnesses().contains(self))
        .ifPresent(definitions ->
            verifyRecipients(
                Rehearsals.latest(definitions, view.record())
                    .map(RehearsalResult::at)
                    .orElse(Instant.EPOCH)));
  }

  /** Every server verifies the recipients, because each one may be the survivor. */
  void verifyRecipients(Instant rehearsal) {
    boolean rehearsed = lastRehearsal.filter(known -> !known.equals(rehearsal)).isPresent();
    lastRehearsal = Optional.of(rehearsal);
    senders.values().forEach(sender -> sender.verifyIfDue(rehearsed));
  }

  void check(AlertView view) {
    lastView = Optional.of(view);
    if (view.leader().isPresent() && !view.now().before(redefined.plus(CATCHING_UP))) {
      store.change(boxes -> DroppedAlerts.keepOnly(senders.keySet(), boxes));
    }
    senders.values().forEach(sender -> sender.drops().expire(view.at()));
    boolean watches = role.watches(view);
    sends = role.sends(view);
    if (sends) {
      context.peers().share(view, store);
    }
    AlertText words = words();
    senders.forEach((name, sender) -> {
      if (watches) {
        watch(name, sender, view.by(name));
      } else {
        sender.watch().forget();
      }
      sender.drops().announce(sends, view, () -> id(incarnation + " drops"));
      sender.look(view.by(name), sends, words);
    });
    var _ = store.save();
  }

  private void watch(String name, AlertSender sender, AlertView view) {
    ProblemWatch.Changes changes =
        sender
            .watch()
            .changes(
                sender.definition(), view, store.shared().of(name).open(), () -> id(incarnation));
    if (sends) {
      changes
          .adopted()
          .forEach(alert ->
              store.changeShared(
                  boxes -> boxes.with(name, box -> LegacyAlerts.stored(box, alert))));
      changes
          .alerts()
          .forEach(alert ->
              store.changeShared(
                  boxes -> boxes.with(name, box -> DroppedAlerts.say(name, box, alert))));
    }
  }

  private AlertText words() {
    return new AlertText(cluster, self, ZoneId.systemDefault());
  }

  /** At shutdown, delivers the alerts that no other node would send. Returns true when done. */
  public boolean flush() {
    return lastView
        .map(last -> {
          AlertView view = last.later(context.clock().now(), context.wall().instant());
          boolean forAll = sends && last.others().isEmpty();
          senders.values().forEach(sender -> sender.look(view, forAll, words()));
          return senders.values().stream().allMatch(sender -> sender.isDone(forAll));
        })
        .orElse(true);
  }

  /** Aborts running deliveries and saves the pending alerts. */
  public void close() throws InterruptedException {
    for (Thread delivering :
        senders.values().stream().flatMap(c -> c.dismiss().stream()).toList()) {
      delivering.join(CLOSING);
    }
    for (int turn = 0; turn < 2; turn++) { // A write in progress may have older state.
      Optional<Thread> saving = store.save();
      if (saving.isPresent()) {
        saving.get().join(CLOSING);
      }
    }
  }

  // ---- the API -------------------------------------------------------------------------------

  @Override
  public ApiReply recipients() {
    return shown(senders.values());
  }

  @Override
  public Mailboxes share(Mailboxes theirs) {
    role.heard(context.clock().now());
    store.changeShared(boxes -> boxes.merged(theirs));
    return store.shared();
  }

  @Override
  public ApiReply relay(AlertRelay relay) throws InterruptedException {
    AlertSender sender = senders.get(relay.recipient());
    return sender == null
        ? unknown(relay.recipient())
        : sender
            .relayed(relay.message())
            .map(failure ->
                ApiReply.failed(
                    AlertPeers.errorKind(failure.fault()),
                    DaemonError.ALERT_DELIVERY_FAILED,
                    failure.why()))
            .orElseGet(() -> ApiReply.ok(new Here(self)));
  }

  @Override
  public ApiReply test(Optional<String> name, String author) throws InterruptedException {
    SortedMap<String, AlertSender> chosen = new TreeMap<>(senders);
    name.ifPresent(one -> chosen.keySet().retainAll(Set.of(one)));
    if (chosen.isEmpty() && name.isPresent()) {
      return unknown(name.get());
    }
    AlertMessage message =
        words().test(id(incarnation + " tests"), context.wall().instant(), author);
    List<Callable<Boolean>> tests = new ArrayList<>();
    chosen.values().forEach(sender -> tests.add(() -> sender.test(message)));
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(context.threads())) {
      for (Future<Boolean> test : threads.invokeAll(tests)) {
        var _ = test.resultNow(); // Throws, so that a bug is not reported as success.
      }
    }
    return shown(chosen.values());
  }

  private ApiReply unknown(String name) {
    return ApiReply.failed(
        DaemonError.NO_SUCH_RECIPIENT,
        "no alert recipient '" + name + "' is configured",
        Spelling.nearest(name, senders.keySet())
            .map(meant -> Fix.hactl("alerts", "test", meant))
            .orElse(Fix.hactl("alerts")));
  }

  private ApiReply shown(Collection<AlertSender> some) {
    boolean forAll = sends;
    return ApiReply.ok(
        new NodeAlerts(
            self,
            context.wall().instant(),
            forAll,
            some.stream().map(c -> c.shown(forAll)).toList()));
  }
}
