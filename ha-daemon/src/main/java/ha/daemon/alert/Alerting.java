package ha.daemon.alert;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.AlertRelay;
import ha.api.AlertTest;
import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Here;
import ha.api.Mailboxes;
import ha.api.NodeAlerts;
import ha.daemon.api.ApiView;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.controller.CoreEffect;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.definition.Definitions;
import ha.model.key.Spelling;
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
 * The alerts of one node: takes in what happens, and at each {@link #look} has it delivered. Any
 * thread may call, and has to wait; one calls {@link #look}.
 */
public final class Alerting {
  private static final Duration CLOSING = Duration.ofSeconds(3);

  /** A daemon that has begun goes through definitions that are in force no more. */
  private static final Duration CATCHING_UP = Duration.ofSeconds(10);

  private final NodeName self;
  private final Function<AlertDefinition.Channel, Transport> transports;
  private final Courier.Office office;
  private final AlertStore store;
  private final Speaker speaker;
  private final String life;
  private final AtomicLong numbers = new AtomicLong();
  private final SortedMap<String, Courier> couriers = new ConcurrentSkipListMap<>();
  private volatile String cluster = "";
  private volatile boolean sends;
  private volatile MonoTime redefined;
  private Optional<Sight> lastSight = Optional.empty();

  /**
   * Reads what an earlier daemon left.
   *
   * @param api answers calls, passing them on to the nodes that they are for
   * @param attributes sets or removes an attribute of this node
   * @param changed told when another look is worth while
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
        new Courier.Office(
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
      Courier.Office office) {
    this.self = self;
    this.transports = transports;
    this.office = office;
    this.store = office.store();
    this.redefined = office.clock().now();
    this.speaker = new Speaker(redefined);
    this.life = self + " " + office.wall().millis();
  }

  /** The recipients are these from now on; what waits for one that stays goes on waiting. */
  public synchronized void use(Definitions definitions) {
    cluster = definitions.cluster().name();
    office.peers().use(definitions);
    Map.copyOf(couriers)
        .forEach((name, courier) -> {
          if (!courier.definition().equals(definitions.alerts().get(name))) {
            redefined = office.clock().now();
            couriers.remove(name);
            courier.dismiss();
          }
        });
    definitions
        .alerts()
        .forEach((name, alert) ->
            couriers.computeIfAbsent(
                name, _ -> new Courier(name, alert, transports.apply(alert.channel()), office)));
  }

  /** Something has happened. */
  public void take(CoreEffect.ToTell told) {
    Instant now = office.wall().instant();
    List<Alert> alerts =
        switch (told) {
          case CoreEffect.TellEntry e -> Happenings.of(e);
          case CoreEffect.TellResult e ->
              Happenings.of(e.result(), self, id(life + " results"), now).stream().toList();
        };
    told.definitions()
        .alerts()
        .forEach((name, recipient) -> {
          List<Alert> wanted =
              alerts.stream()
                  .filter(a -> wants(recipient, a) && !isTooOld(recipient, a, now))
                  .toList();
          if (!wanted.isEmpty() && told instanceof CoreEffect.TellResult) {
            store.changeOwn(boxes -> boxes.with(name, box -> box.with(wanted)));
          } else if (!wanted.isEmpty()) {
            store.changeShared(boxes -> boxes.with(name, box -> box.with(wanted)));
          }
        });
  }

  private static boolean wants(AlertDefinition recipient, Alert alert) {
    return recipient.kinds().contains(alert.kind())
        && (alert.kind() != AlertKind.ATTRIBUTE
            || recipient.attributes().isEmpty()
            || recipient.attributes().contains(alert.details().get("attribute_name")));
  }

  private static boolean isTooOld(AlertDefinition recipient, Alert alert, Instant now) {
    return alert.at().plus(recipient.giveUp()).isBefore(now);
  }

  private Alert.Serial id(String source) {
    return new Alert.Serial(source, numbers.incrementAndGet());
  }

  /** Goes on from how the cluster stands now. */
  public void look(ApiView view) {
    look(Sight.of(view, office.clock().now()));
  }

  void look(Sight sight) {
    lastSight = Optional.of(sight);
    if (sight.leader().isPresent() && !sight.now().before(redefined.plus(CATCHING_UP))) {
      store.change(boxes -> boxes.only(couriers.keySet()));
    }
    couriers.forEach((name, courier) ->
        store.change(boxes ->
            boxes.with(
                name,
                box -> box.givenUp(alert -> isTooOld(courier.definition(), alert, sight.at())))));
    boolean watches = speaker.watches(sight);
    sends = speaker.sends(sight);
    if (sends) {
      office.peers().share(sight, store);
    }
    AlertText words = words();
    couriers.forEach((name, courier) -> {
      if (watches) {
        watch(name, courier, sight.by(name));
      } else {
        courier.watch().forget();
      }
      courier.look(sight.by(name), sends, words);
    });
    var _ = store.save();
  }

  private void watch(String name, Courier courier, Sight sight) {
    List<Alert> news =
        courier
            .watch()
            .news(courier.definition(), sight, store.shared().of(name).open(), () -> id(life));
    if (sends) {
      news.forEach(
          alert -> store.changeShared(boxes -> boxes.with(name, box -> box.saying(alert))));
    }
  }

  private AlertText words() {
    return new AlertText(cluster, self, ZoneId.systemDefault());
  }

  /** For a daemon that ends: goes on with what no other node would send; whether that is done. */
  public boolean lastWords() {
    return lastSight
        .map(last -> {
          Sight sight = last.later(office.clock().now(), office.wall().instant());
          boolean forAll = sends && last.others().isEmpty();
          couriers.values().forEach(courier -> courier.look(sight, forAll, words()));
          return couriers.values().stream().allMatch(courier -> courier.isDone(forAll));
        })
        .orElse(true);
  }

  /** Ends what is under way, and keeps what waits. */
  public void close() throws InterruptedException {
    for (Thread delivering :
        couriers.values().stream().flatMap(c -> c.dismiss().stream()).toList()) {
      delivering.join(CLOSING);
    }
    for (int turn = 0; turn < 2; turn++) { // What is being written may be older.
      Optional<Thread> saving = store.save();
      if (saving.isPresent()) {
        saving.get().join(CLOSING);
      }
    }
  }

  // ---- the API -------------------------------------------------------------------------------

  /** Answers a call to one of the endpoints of alerts. */
  public ApiReply answer(ApiCall call) throws InterruptedException {

    try {
      if (call.isTo(Endpoints.SHARE_ALERTS)) {
        Mailboxes theirs = call.read(Mailboxes.class);
        speaker.heard(office.clock().now());
        store.changeShared(boxes -> boxes.merged(theirs));
        return ApiReply.ok(store.shared());
      }
      if (call.isTo(Endpoints.RELAY_ALERTS)) {
        return relay(call.read(AlertRelay.class));
      }
      return call.isTo(Endpoints.TEST_ALERTS)
          ? test(call.read(AlertTest.class).recipient(), call.author())
          : shown(couriers.values());
    } catch (IllegalArgumentException e) {
      return ApiReply.malformed(e);
    }
  }

  private ApiReply relay(AlertRelay relay) throws InterruptedException {
    Courier courier = couriers.get(relay.recipient());
    return courier == null
        ? unknown(relay.recipient())
        : courier
            .relayed(relay.message())
            .map(failure -> ApiReply.failed(ApiError.Kind.REFUSED, failure.why(), ""))
            .orElseGet(() -> ApiReply.ok(new Here(self)));
  }

  private ApiReply test(Optional<String> name, String author) throws InterruptedException {
    SortedMap<String, Courier> chosen = new TreeMap<>(couriers);
    name.ifPresent(one -> chosen.keySet().retainAll(Set.of(one)));
    if (chosen.isEmpty() && name.isPresent()) {
      return unknown(name.get());
    }
    AlertMessage message = words().test(id(life + " tests"), office.wall().instant(), author);
    List<Callable<Boolean>> tests = new ArrayList<>();
    chosen.values().forEach(courier -> tests.add(() -> courier.test(message)));
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(office.threads())) {
      for (Future<Boolean> test : threads.invokeAll(tests)) {
        var _ = test.resultNow(); // A bug must not pass for a delivery.
      }
    }
    return shown(chosen.values());
  }

  private ApiReply unknown(String name) {
    return ApiReply.failed(
        ApiError.Kind.NOT_FOUND,
        "no alert '" + name + "' is defined",
        Spelling.nearest(name, couriers.keySet())
            .map(meant -> "hactl alerts test " + meant)
            .orElse("hactl alerts"));
  }

  private ApiReply shown(Collection<Courier> some) {
    boolean forAll = sends;
    return ApiReply.ok(
        new NodeAlerts(
            self,
            office.wall().instant(),
            forAll,
            some.stream().map(c -> c.shown(forAll)).toList()));
  }
}
