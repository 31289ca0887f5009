package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ConsoleMessages;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePeerRequest;
import ha.api.Here;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.RequestLimits;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.MemoryDisk;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AccessRole;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.EntryLimits;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.limit.LimitExceededException;
import ha.policy.Scheduler;
import ha.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Sends generated requests through every endpoint and role into the cores of three nodes, with the
 * real scheduler. {@code -Drequests=N} sets their number and {@code -Dseed=N} the first seed.
 */
@Slow
final class GeneratedRequestsTest {
  private static final int REQUESTS = Integer.getInteger("requests", 1500);
  private static final long FIRST_SEED = Long.getLong("seed", 1);
  private static final int PER_CLUSTER = 500;

  private static final NodeName ALICE = new NodeName("alice");
  private static final List<NodeName> NODES =
      List.of(ALICE, new NodeName("bob"), new NodeName("carol"));
  private static final List<String> USERS =
      ExtremeJson.words("stranger viewer operator operator admin admin root root root");

  /** The endpoints that write to the log get as many requests as all others together. */
  private static final List<Endpoint<?, ?>> WRITING =
      List.of(Endpoints.ORDER, Endpoints.ORDER, Endpoints.PREVIEW, Endpoints.APPLY);

  private final Set<String> succeeded = new TreeSet<>();

  @Test
  void everyRequestIsAnsweredOnceAndNothingThrows() throws IOException {
    for (long seed = FIRST_SEED; (seed - FIRST_SEED) * PER_CLUSTER < REQUESTS; seed++) {
      Cluster cluster = new Cluster(seed);
      try {
        cluster.run();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("-Dseed=" + seed + ", after " + cluster.last, e);
      }
    }
    new Cluster(FIRST_SEED).askAboutALostPeer();
    new Cluster(FIRST_SEED).reachRemainingEndpoints();
    if (REQUESTS > PER_CLUSTER) {
      assertThat(succeeded)
          .as("endpoints whose handler was reached with a valid request")
          .containsAll(Endpoints.ALL.stream().map(Endpoint::path).toList());
    }
  }

  @Test
  void everyEntryCanBeAppliedAndLeavesTheStateWithinBounds() {
    Random random = new Random(FIRST_SEED);
    ExtremeJson json = new ExtremeJson(random, () -> ExtremeConfigs.next(random));
    Set<Class<?>> applied = new HashSet<>();
    ClusterRecord record = ClusterRecord.EMPTY;
    int kinds = LedgerEntry.class.getPermittedSubclasses().length;
    // A large entry, such as a job, is rarely valid, so the usual number of attempts can miss it.
    for (int i = 1; i <= REQUESTS || (applied.size() < kinds && i <= 100 * REQUESTS); i++) {
      LedgerEntry entry;
      try {
        entry = new ApiReply(200, json.body(LedgerEntry.class)).read(LedgerEntry.class);
      } catch (IllegalArgumentException e) {
        continue;
      }
      record = record.apply(new Position(Term.NONE, i), entry);
      applied.add(entry.getClass());
      if (i % 100 == 0) {
        assertThat(EntryLimits.FIELDS.clamp(record)).isSameAs(record);
        assertThat(Json.read(Json.bytes(record), ClusterRecord.class)).isEqualTo(record);
        record = ClusterRecord.EMPTY;
      }
    }
    assertThat(applied).containsAll(List.of(LedgerEntry.class.getPermittedSubclasses()));
  }

  /** One cluster that takes a few hundred requests, loses its quorum, and restarts a node. */
  private final class Cluster {
    private final Bus bus = new Bus(ExtremeConfigs.VALID, NODES);
    private final MemoryDisk disk = new MemoryDisk();
    private final LedgerStore store = LedgerStore.open(disk, Instant.EPOCH);
    private final Random random;
    private final ExtremeJson json;
    private final Set<NodeName> confirmedOff = new TreeSet<>();
    private String last = "no request";

    Cluster(long seed) throws IOException {
      random = new Random(seed);
      json = new ExtremeJson(random, () -> ExtremeConfigs.next(random));
      bus.decider = Scheduler::decide;
      bus.imagining = Scheduler::decide;
      bus.observer = this::actAsEdges;
    }

    void run() throws IOException {
      bus.pass(Duration.ofSeconds(5));
      assertThat(bus.core(ALICE).apiView().leader()).isPresent();
      startAndCancelJob();
      createAndRevokeToken();
      for (int i = 0; i < PER_CLUSTER; i++) {
        send(any(random.nextBoolean() ? WRITING : Endpoints.ALL));
        if (i == PER_CLUSTER * 9 / 10) {
          restartDaemons();
          bus.silent.addAll(NODES);
          bus.pass(Duration.ofSeconds(15));
        } else if (i % 25 == 0) {
          bus.pass(Duration.ofSeconds(1));
        }
      }
      bus.pass(Duration.ofSeconds(50));
      assertThat(bus.answers.values()).allSatisfy(replies -> assertThat(replies).hasSize(1));
      assertThat(bus.said).noneMatch(line -> line.contains("Bug"));
      // docs/concepts/limits.md: no guarantee applies to a running node that an administrator
      // confirms as
      // off.
      assertThat(bus.left).isSubsetOf(confirmedOff);

      LedgerStore reopened = LedgerStore.open(disk, Instant.EPOCH);
      bus.observer = (_, _) -> {};
      bus.boot(ALICE, reopened.incarnation(), reopened.durable());
      bus.pass(Duration.ofSeconds(1));
      long status = bus.call(ALICE, Endpoints.STATUS, "", "");
      assertThat(bus.answers(status)).singleElement().matches(ApiReply::succeeded);
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    /** A job needs plausible inventories, and the other job endpoints need a job. */
    private void startAndCancelJob() {
      var group =
          new HostInventory.VolumeGroup("vg0", 1L << 40, 4 << 20, false, false, new TreeMap<>());
      List<NodeName> pair = NODES.subList(0, 2);
      List<HostInventory> hosts =
          pair.stream()
              .map(node ->
                  new HostInventory(
                      node,
                      node.value(),
                      List.of("10.0.0.1"),
                      List.of(),
                      List.of(group),
                      List.of(),
                      List.of(),
                      List.of(),
                      List.of(),
                      Optional.empty(),
                      false,
                      Optional.empty(),
                      new TreeMap<>(),
                      Optional.empty(),
                      Optional.empty(),
                      Optional.empty(),
                      new TreeMap<>(),
                      Optional.empty()))
              .toList();
      var target =
          new VolumeRequest.StorageTarget(
              pair, Optional.empty(), new TreeMap<>(), Optional.empty());
      var create =
          new VolumeRequest.CreateVolume(
              new ResourceId("data"), 1L << 30, target, Optional.empty(), Optional.empty());
      sendValid(
          Endpoints.SUBMIT_JOB,
          new JobMessages.JobSubmission(
              new JobMessages.JobRequest(create, false, ""), hosts, new TreeMap<>()));
      Job job =
          sendValid(Endpoints.CANCEL_JOB, new JobMessages.JobCancel(1, false)).read(Job.class);
      sendValid(
          Endpoints.REPORT_STEP,
          new JobMessages.StepReport(job.stepId(), new JobMessages.StepOutcome.StepReady()));
      requireSuccess(Endpoints.JOB, "id=" + job.id(), "");
    }

    /** A random text is no valid hash. */
    private void createAndRevokeToken() {
      Instant until = Instant.parse("2030-01-01T00:00:00Z");
      sendValid(
          Endpoints.CREATE_TOKEN,
          new ConsoleMessages.TokenCreation(
              "t", AccessRole.VIEWER, "a".repeat(8), "0".repeat(64), until, ""));
      sendValid(Endpoints.REVOKE_TOKEN, new ConsoleMessages.TokenRevocation("t", ""));
    }

    /** Random requests rarely name a peer, and are rarely sent by root. */
    void askAboutALostPeer() {
      bus.pass(Duration.ofSeconds(5));
      sendValid(
          Endpoints.FENCE_PEER,
          new FencePeerRequest(Optional.empty(), NODES.get(1), Optional.empty(), Optional.empty()));
    }

    /** With a fixed number of requests, each new route would make the others harder to reach. */
    void reachRemainingEndpoints() {
      bus.pass(Duration.ofSeconds(5));
      for (Endpoint<?, ?> endpoint : Endpoints.ALL) {
        for (int i = 0; i < PER_CLUSTER && !succeeded.contains(endpoint.path()); i++) {
          send(endpoint);
        }
      }
    }

    private ApiReply sendValid(Endpoint<?, ?> endpoint, Record request) {
      return requireSuccess(endpoint, "", Json.text(request));
    }

    private ApiReply requireSuccess(Endpoint<?, ?> endpoint, String query, String body) {
      ApiReply reply = bus.answers(bus.call(ALICE, endpoint, query, body)).getFirst();
      assertThat(reply.succeeded()).as(reply.body()).isTrue();
      succeeded.add(endpoint.path());
      return reply;
    }

    /** This endpoint needs maintenance mode, which random requests rarely turn on. */
    private void restartDaemons() {
      Order on =
          new Order.MaintenanceOrder(
              Optional.empty(), Optional.empty(), true, Optional.empty(), "");
      bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(on)));
      for (int i = 0; i < 20; i++) {
        send(Endpoints.RESTART_DAEMON);
      }
    }

    private void send(Endpoint<?, ?> endpoint) {
      NodeName at = any(NODES);
      String user = any(USERS);
      boolean get = endpoint.method() == Endpoint.Method.GET;
      ApiCall call =
          new ApiCall(
              endpoint.method().name(),
              endpoint.path(),
              json.query(get ? endpoint.request() : Queries.OfNode.class),
              get ? "" : json.body(endpoint.request()),
              user + "@" + at,
              user.equals("root") ? Optional.empty() : Optional.of(List.of(user)),
              random.nextInt(10) == 0 ? Optional.of("192.0.2.1") : Optional.empty(),
              Optional.empty());
      last = call + " " + start(call.query()) + " " + start(call.body());
      Term term = bus.core(at).controller().term();
      boolean outOfBounds = Routes.sizeError(call).or(() -> boundsError(call)).isPresent();

      for (ApiReply reply : bus.answers(bus.call(at, call))) {
        assertThat(reply.status())
            .as(reply.body())
            .isNotEqualTo(ApiError.Kind.INTERNAL.httpStatus());
        if (reply.succeeded()) {
          assertThat(outOfBounds).as("accepted although out of bounds").isFalse();
          succeeded.add(endpoint.path());
        } else {
          assertThat(bus.core(at).controller().term()).isEqualTo(term);
        }
      }
    }

    private static String start(String text) {
      return text.substring(0, Math.min(text.length(), 1500));
    }

    /** The parts of the daemon's runtime in which an exception would be fatal. */
    private void actAsEdges(NodeName node, CoreEffect effect) {
      if (effect instanceof CoreEffect.Exit) {
        NODES.stream()
            .flatMap(other -> bus.core(other).controller().record().fences().stream())
            .filter(ClusterRecord.FenceFact::isConfirmedByPerson)
            .forEach(fence -> confirmedOff.add(fence.node()));
      }
      switch (effect) {
        case CoreEffect.OfAgreement(AgreementEffect.Persist e) when node.equals(ALICE) -> {
          try {
            store.perform(e.write());
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        }
        case CoreEffect.ForwardCall e -> assertThat(Json.bytes(e.call())).isNotEmpty();
        case CoreEffect.AnswerLocally e ->
            bus.later(
                node, new CoreEvent.LocalCallAnswered(e.number(), answerLocally(node, e.call())));
        case CoreEffect _ -> {}
      }
    }

    /** These calls are served outside the core, by code that catches all exceptions. */
    private static ApiReply answerLocally(NodeName node, ApiCall call) {
      return boundsError(call).map(ApiReply::failed).orElseGet(() -> ApiReply.ok(new Here(node)));
    }

    private static Optional<ApiError> boundsError(ApiCall call) {
      try {
        call.endpoint().ifPresent(call::request);
        return Optional.empty();
      } catch (LimitExceededException e) {
        return Optional.of(RequestLimits.error(String.valueOf(e.getMessage())));
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
  }
}
