package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ApiError;
import ha.api.ClusterStatus.QuorumStatus;
import ha.api.FencePeerRequest;
import ha.api.MetricFacts;
import ha.api.RequestError;
import ha.core.api.ApiHandler;
import ha.core.api.Ended;
import ha.core.api.Precondition;
import ha.core.api.config.ApplyHandler;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.core.call.ApiReply;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeReport;
import ha.membership.agreement.Build;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.Position;
import ha.model.plan.Plan;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import ha.posix.ProgramFiles;
import ha.testing.Needs;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The handlers of DRBD and of dlm_controld as they are installed, and the leader's handler behind
 * the API's real socket.
 */
@Slow
final class FencePeerHandlerTest {
  private static final Path SCRIPT =
      Path.of("..", "packaging", "drbd", "had-fence-peer").toAbsolutePath().normalize();
  private static final Path LOCKS_SCRIPT =
      Path.of("..", "packaging", "dlm", "had-fence-node").toAbsolutePath().normalize();
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final int OUTDATED = 4;
  private static final int OFF = 7;
  private static final int KEEP_WAITING = 1;

  @TempDir private Path directory;

  private final ApiHandler handler =
      new ApiHandler(
          Scheduler::decide, new ApplyHandler((label, yaml) -> new YamlReader().read(label, yaml)));
  private final TreeMap<NodeName, NodeReport> members = new TreeMap<>();
  private ClusterRecord record = ClusterRecord.EMPTY;
  private boolean leading = true;
  private long numbers;

  /** Handles calls sequentially, as the loop does. */
  private synchronized CompletableFuture<ApiReply> answer(ApiCall call) {
    CompletableFuture<ApiReply> reply = new CompletableFuture<>();
    carryOut(handler.call(++numbers, call, this::situation, new MonoTime(0)), reply);
    return reply;
  }

  private void carryOut(List<ApiEffect> effects, CompletableFuture<ApiReply> reply) {
    for (ApiEffect effect : effects) {
      if (effect instanceof ApiEffect.Commit(long token, List<LedgerEntry> entries)) {
        entries.forEach(this::commit);
        carryOut(handler.recorded(token, true, "", record), reply);
      } else if (effect instanceof ApiEffect.Evaluate consider) {
        carryOut(
            handler.evaluated(
                consider.number(),
                consider.work().get(),
                Precondition.of(situation()),
                this::situation,
                new MonoTime(0)),
            reply);
      } else if (effect instanceof ApiEffect.Answer answer) {
        reply.complete(answer.reply());
      }
    }
  }

  private synchronized void commit(LedgerEntry entry) {
    record = record.apply(new Position(new Term(1), record.position().index() + 1), entry);
  }

  private ApiView situation() {
    return new ApiView(
        AT,
        ALICE,
        record,
        new YamlReader()
            .read(
                "test.yaml",
                """
                cluster: {name: test}
                nodes:
                  alice: {links: [127.0.0.1], fence: [pdu]}
                  bob: {links: [127.0.0.2], fence: [pdu]}
                fence-devices:
                  pdu: {agent: fence_dummy}
                resources:
                  disk: {agent: drbd, with: {resource: r0}, promotable: true}
                """)
            .definitions(),
        new Term(1),
        Optional.of(ALICE),
        leading
            ? Optional.of(
                new LeaderView(
                    new Term(1),
                    Plan.EMPTY,
                    members,
                    true,
                    Set.of(),
                    List.of(),
                    FormerConfigurations.NONE,
                    Set.of()))
            : Optional.empty(),
        NodeReport.EMPTY,
        new QuorumStatus(true, 2, 2, 2, "2 nodes agree", Optional.empty()),
        new TreeMap<>(),
        new TreeMap<>(),
        Build.NEWEST,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }

  private Path socket() {
    return directory.resolve("api.sock");
  }

  private Process begin(String client) throws IOException {
    return begin(client, Map.of("DRBD_PEERS", "bob"));
  }

  /** Starts the handler with DRBD's environment variables for the peer. */
  private Process begin(String client, Map<String, String> peer) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", SCRIPT.toString());
    builder.environment().clear();
    builder.environment().put("PATH", only(client).toString());
    builder.environment().put("HACTL_SOCKET", socket().toString());
    builder.environment().put("HAD_FENCE_PEER_TIMEOUT", "40s");
    builder.environment().put("DRBD_RESOURCE", "r0");
    builder.environment().putAll(peer);
    return builder.redirectErrorStream(true).redirectOutput(said().toFile()).start();
  }

  /** Starts the handler as dlm_controld does, with a fake Corosync that has two nodes. */
  private Process beginForLocks(String lost) throws IOException {
    Path programs = only("curl");
    ProgramFiles.write(
        programs.resolve("corosync-cmapctl"),
        "rwx------",
        """
        #!/bin/sh
        echo "nodelist.local_node_pos (u32) = 0
        nodelist.node.0.name (str) = alice
        nodelist.node.0.nodeid (u32) = 1
        nodelist.node.0.ring0_addr (str) = 10.0.0.1
        nodelist.node.1.name (str) = bob
        nodelist.node.1.nodeid (u32) = 12"
        """);
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", LOCKS_SCRIPT.toString());
    builder.environment().clear();
    builder.environment().put("PATH", programs.toString());
    builder.environment().put("HACTL_SOCKET", socket().toString());
    builder.environment().put("HAD_FENCE_PEER_TIMEOUT", "40s");
    builder.redirectInput(Files.writeString(directory.resolve("asks"), lost).toFile());
    return builder.redirectErrorStream(true).redirectOutput(said().toFile()).start();
  }

  private Path said() {
    return directory.resolve("said");
  }

  /** A directory of programs in which that client is the only one. */
  private Path only(String client) throws IOException {
    Path programs = Files.createDirectories(directory.resolve(client));
    for (String name : List.of(client, "cat", "sed", "sleep", "timeout")) {
      Path there = Path.of("/usr/bin", name);
      Needs.that(Files.exists(there), there + " is not installed");
      ProgramFiles.write(
          programs.resolve(name), "rwx------", "#!/bin/sh\nexec %s \"$@\"\n".formatted(there));
    }
    return programs;
  }

  private static int end(Process handler) throws InterruptedException {
    assertThat(handler.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return handler.exitValue();
  }

  private static NodeReport startedReplica() {
    OperationRecord start = Ended.well("disk:1", "drbd", "start", 1, OcfExitCode.OK);
    return new NodeReport(1, List.of(start), List.of(), new TreeMap<>(), false, List.of());
  }

  private static NodeReport promotedReplica(String replica) {
    List<OperationRecord> history =
        List.of(
            Ended.well(replica, "drbd", "start", 1, OcfExitCode.OK),
            Ended.well(replica, "drbd", "promote", 2, OcfExitCode.OK));
    return new NodeReport(2, history, List.of(), new TreeMap<>(), false, List.of());
  }

  /** Sets the connection state that {@code drbdadm} reports. */
  private void drbdSays(String state) throws IOException {
    drbdSays("r0", state);
  }

  private void drbdSays(String connection, String state) throws IOException {
    ProgramFiles.write(
        only("curl").resolve("drbdadm"),
        "rwx------",
        "#!/bin/sh\n[ \"$*\" = 'cstate %s' ] && echo %s\n".formatted(connection, state));
  }

  /** Whether the peer's replica is marked as outdated. */
  private synchronized boolean isDeclared() {
    return !record.overrides().isEmpty();
  }

  private void isLost(NodeName node) {
    commit(new LedgerEntry.NodeLost(AT, node, new Incarnation(1), "not heard"));
  }

  private void isOff(NodeName node) {
    commit(
        new LedgerEntry.FenceConfirmed(AT, node, new Incarnation(1), "pdu", "cluster", "read off"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "perl"})
  void memberThatIsNotPromotedIsOutdated(String client) throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    members.put(BOB, startedReplica());
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      assertThat(end(begin(client))).as(() -> text()).isEqualTo(OUTDATED);
    }

    assertThat(record.overrides())
        .singleElement()
        .satisfies(o -> {
          assertThat(o.override()).isInstanceOf(ReplicaBehind.class);
          assertThat(o.author()).endsWith("@alice");
          assertThat(o.reason()).isEqualTo("DRBD on alice lost the connection to bob");
        });
    assertThat(text()).contains("r0: the replica on bob is outdated; I/O continues");
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "perl"})
  void lostPeerIsWaitedForUntilItIsOff(String client) throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    isLost(BOB);
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      Process handler = begin(client);
      await().atMost(Duration.ofMinutes(1)).until(this::isDeclared);
      assertThat(handler.waitFor(2, TimeUnit.SECONDS)).as(() -> text()).isFalse();
      isOff(BOB);
      assertThat(end(handler)).as(() -> text()).isEqualTo(OFF);
    }

    assertThat(record.overrides()).as("declared once").hasSize(1);
    assertThat(record.overrides().getFirst().override())
        .isInstanceOfSatisfying(
            ReplicaBehind.class, b -> assertThat(b.epoch()).as("declared once").isEqualTo(2));
  }

  @Test
  void perlAsksIfCurlCannotConnect() throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    members.put(BOB, startedReplica());
    // curl exits with this code if the socket's accept queue is full.
    ProgramFiles.write(only("perl").resolve("curl"), "rwx------", "#!/bin/sh\nexit 7\n");
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      assertThat(end(begin("perl"))).as(() -> text()).isEqualTo(OUTDATED);
    }
  }

  /** Two promoted replicas that have lost each other: a cable is pulled, and put back. */
  @Test
  void peerThatIsConnectedAgainIsNotFenced() throws Exception {
    members.put(ALICE, promotedReplica("disk:0"));
    members.put(BOB, promotedReplica("disk:1"));
    drbdSays("WFConnection");
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      Process handler = begin("curl");
      assertThat(handler.waitFor(2, TimeUnit.SECONDS)).as(() -> text()).isFalse();
      drbdSays("SyncSource");
      assertThat(end(handler)).as(() -> text()).isEqualTo(KEEP_WAITING);
    }
    assertThat(text()).contains("connected to bob again");
    assertThat(record.overrides()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Secondary/Unknown,is canceled",
    "Secondary,is canceled",
    "Primary/Unknown,connected to bob again"
  })
  void onlyASecondaryCancelsItsPromotionForAMigration(String role, String message)
      throws Exception {
    ProgramFiles.write(
        only("curl").resolve("drbdadm"),
        "rwx------",
        "#!/bin/sh\n[ \"$*\" = 'role r0' ] && echo %s || echo Connected\n".formatted(role));
    ApiReply refusal =
        ApiReply.failed(
            ApiError.Kind.REFUSED, RequestError.MIGRATION_LINK_LOST, "bob has priority");
    try (ApiServer _ =
        ApiServer.start(socket(), "alice", _ -> CompletableFuture.completedFuture(refusal))) {
      assertThat(end(begin("curl"))).as(() -> text()).isEqualTo(KEEP_WAITING);
    }
    assertThat(text()).contains(message);
  }

  @Test
  void anUnkillableDrbdadmDoesNotBlockTheHandler() throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    isLost(BOB);
    Path hangs = directory.resolve("hangs");
    ProgramFiles.write(
        only("curl").resolve("drbdadm"),
        "rwx------",
        "#!/bin/sh\ntrap '' TERM; f='%s'; : >\"$f\"; while [ -e \"$f\" ]; do sleep 1; done\n"
            .formatted(hangs));
    try (ApiServer _ = ApiServer.start(socket(), "alice", this::answer)) {
      Process handler = begin("curl");
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(hangs));
      isOff(BOB);
      assertThat(end(handler)).as(() -> text()).isEqualTo(OFF);
    }
  }

  /** DRBD 9 has one connection per peer, and another peer may stay disconnected. */
  @Test
  void onlyTheConnectionToThatPeerCounts() throws Exception {
    members.put(ALICE, promotedReplica("disk:0"));
    members.put(BOB, promotedReplica("disk:1"));
    drbdSays("r0:bob", "Connected");
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      Process handler = begin("curl", Map.of("DRBD_PEER_NODE_ID", "1", "DRBD_NODE_ID_1", "bob"));
      assertThat(end(handler)).as(() -> text()).isEqualTo(KEEP_WAITING);
    }
    assertThat(text()).contains("connected to bob again");
    assertThat(record.overrides()).isEmpty();
  }

  /** Each run handles a separate connection loss, even directly after the previous one. */
  @Test
  void eachRunSaysForHowLongItHasBeenAsking() throws Exception {
    List<Duration> asking = new CopyOnWriteArrayList<>();
    Function<ApiCall, CompletableFuture<ApiReply>> refuses =
        call -> {
          asking.add(Json.read(call.body(), FencePeerRequest.class).asking().orElseThrow());
          return CompletableFuture.completedFuture(
              ApiReply.failed(ApiError.Kind.REFUSED, RequestError.FENCE_PEER_REFUSED, "not yet"));
        };
    try (ApiServer server = ApiServer.start(socket(), "alice", refuses)) {
      assertThat(server).isNotNull();
      for (int run = 1; run <= 2; run++) {
        drbdSays("Connecting");
        asking.clear();
        Process handler = begin("curl");
        await().atMost(Duration.ofMinutes(1)).until(() -> asking.size() > 4);
        drbdSays("Connected");
        assertThat(end(handler)).as(() -> text()).isEqualTo(KEEP_WAITING);
        assertThat(asking.getFirst()).isLessThan(Duration.ofSeconds(2));
        assertThat(asking.getLast()).isGreaterThan(asking.getFirst());
      }
    }
  }

  /** The handler retries while the daemon is starting or the cluster has no leader. */
  @Test
  void daemonThatIsNotThereYetIsWaitedFor() throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    isLost(BOB);
    isOff(BOB);
    leading = false;
    Process handler = begin("curl");
    assertThat(handler.waitFor(1, TimeUnit.SECONDS)).isFalse();
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      assertThat(handler.waitFor(1, TimeUnit.SECONDS)).isFalse();
      synchronized (this) {
        leading = true;
      }
      assertThat(end(handler)).as(() -> text()).isEqualTo(OFF);
    }
  }

  @Test
  void withoutAnAnswerTheWritesGoOnWaitingAndTheReasonIsSaid() throws Exception {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", SCRIPT.toString());
    builder.environment().clear();
    builder.environment().put("PATH", only("curl").toString());
    builder.environment().put("HACTL_SOCKET", socket().toString());
    builder.environment().put("HAD_FENCE_PEER_TIMEOUT", "2s");
    builder.environment().put("DRBD_RESOURCE", "r7");
    builder.environment().put("DRBD_PEERS", "bob");
    builder.redirectErrorStream(true).redirectOutput(said().toFile());
    assertThat(end(builder.start())).isEqualTo(KEEP_WAITING);
    assertThat(text()).contains("no daemon answers here");

    members.put(ALICE, NodeReport.EMPTY);
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      assertThat(end(builder.start())).isEqualTo(KEEP_WAITING);
    }
    assertThat(text())
        .contains("bob may still write")
        .contains("'r7' is used either by no cluster resource or by more than one");
  }

  @Test
  void locksOfALostNodeAreHeldUntilItIsOff() throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    isLost(BOB);
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      Process handler = beginForLocks("node=12\nfail_time=1797606815\n");
      assertThat(handler.waitFor(2, TimeUnit.SECONDS)).as(() -> text()).isFalse();
      isOff(BOB);
      assertThat(end(handler)).as(() -> text()).isZero();
    }
    assertThat(record.overrides()).isEmpty();
  }

  @Test
  void nodeThatCorosyncDoesNotKnowIsNeverOff() throws Exception {
    members.put(ALICE, NodeReport.EMPTY);
    isOff(BOB);
    try (ApiServer server = ApiServer.start(socket(), "alice", this::answer)) {
      assertThat(server).isNotNull();
      assertThat(end(beginForLocks("node=2\n"))).isEqualTo(KEEP_WAITING);
      assertThat(text()).contains("has no name for node 2");
      assertThat(end(beginForLocks("fail_time=1\n"))).isEqualTo(KEEP_WAITING);
    }
    assertThat(text()).contains("expected a line node=NUMBER");
  }

  private String text() {
    try {
      return Files.readString(said());
    } catch (IOException e) {
      return e.toString();
    }
  }
}
