package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.api.Here;
import ha.api.NodeAttributes;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.Replica;
import ha.api.ReplicaProblems;
import ha.api.RequestError;
import ha.api.StatusProblem;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.message.Fix;
import ha.model.plan.Problem;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hactl drbd}. */
class DrbdTest extends CommandTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");

  private void replicas(String onAlice, String onBob) {
    SortedMap<NodeName, SortedMap<String, String>> nodes = new TreeMap<>();
    nodes.put(ALICE, new TreeMap<>(Map.of("drbd-disk", onAlice, "pingd", "100")));
    nodes.put(BOB, new TreeMap<>(Map.of("drbd-disk", onBob)));
    daemon().on(Endpoints.ATTRIBUTES, all -> new NodeAttributes(nodes));
  }

  private void inSync() {
    replicas(
        "resource=r0 role=Primary disk=UpToDate peer=bob,Connected,Secondary,UpToDate"
            + " generation=9AD1E3B2E0B5A0D6,0000000000000000",
        "resource=r0 role=Secondary disk=UpToDate peer=alice,Connected,Primary,UpToDate"
            + " generation=9AD1E3B2E0B5A0D6,0000000000000000");
  }

  private void split() {
    replicas(
        "resource=r0 role=Primary disk=UpToDate peer=bob,StandAlone,Unknown,DUnknown"
            + " generation=9AD1E3B2E0B5A0D6,1111111111111110",
        "resource=r0 role=Secondary disk=UpToDate peer=alice,Connecting,Unknown,DUnknown"
            + " suspended=fencing generation=7777E3B2E0B5A0D6,1111111111111110");
  }

  static ClusterStatus with(Standing standing, OperatorOverride... overrides) {
    return with(standing, Samples.healthy().problems(), overrides);
  }

  private static ClusterStatus with(
      Standing standing, List<StatusProblem> problems, OperatorOverride... overrides) {
    ClusterStatus s = Samples.healthy();
    List<OverrideFact> active = new ArrayList<>();
    for (OperatorOverride o : overrides) {
      active.add(new OverrideFact(o, Samples.ago(Duration.ofMinutes(3)), "root@alice", "cut"));
    }
    List<NodeStatus> nodes =
        s.nodes().stream().map(n -> n.name().equals(BOB) ? standing(n, standing) : n).toList();
    return new ClusterStatus(
        s.at(),
        s.cluster(),
        s.answeredBy(),
        s.leader(),
        s.term(),
        s.quorum(),
        s.revision(),
        s.lastChange(),
        s.maintenance(),
        s.settled(),
        nodes,
        s.witnesses(),
        s.resources(),
        active,
        problems,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  private static NodeStatus standing(NodeStatus n, Standing standing) {
    return new NodeStatus(
        n.name(),
        standing,
        n.since(),
        n.incarnation(),
        n.detail(),
        n.standby(),
        n.maintenance(),
        n.links(),
        n.fenceDevices(),
        n.pending(),
        n.keeps(),
        n.version(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  private static ReplicaBehind behind() {
    return new ReplicaBehind(new ResourceId("disk"), BOB, 7);
  }

  @Test
  void statusShowsBothSides() throws Exception {
    inSync();
    Run run = run().hactl("drbd", "status");

    Golden.check("drbd-in-sync", run.out());
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void statusShowsTheDifferencesOfTheLastVerification() throws Exception {
    inSync();
    ResourceId disk = new ResourceId("disk");
    var differ = new ReplicaProblems.VolumeReplicasDiffer(disk, 4096);
    clusterIs(
        with(
            Standing.MEMBER,
            List.of(
                StatusProblem.of(
                    Problem.Severity.WARNING, Optional.of(disk), Optional.empty(), differ))));

    assertThat(run().hactl("drbd", "status").out()).contains("differed by 4 KiB");
  }

  @Test
  void statusReportsASplitBrainAndItsFix() throws Exception {
    split();
    clusterIs(with(Standing.MEMBER, behind()));
    Run run = run().hactl("drbd", "status");

    Golden.check("drbd-split-brain", run.out());
    assertThat(run.code()).isEqualTo(ExitCode.CONDITION_FALSE);
  }

  @Test
  void statusNamesEachReplicaThatIsBehind() {
    inSync();
    clusterIs(with(Standing.MEMBER, behind(), new ReplicaBehind(new ResourceId("disk"), ALICE, 8)));

    assertThat(run().hactl("drbd", "status").out())
        .contains("the replica on alice was marked at")
        .contains("the replica on bob was marked at");
  }

  @Test
  void statusWithoutReplicasSaysSo() {
    daemon().on(Endpoints.ATTRIBUTES, all -> new NodeAttributes(new TreeMap<>()));

    assertThat(run().hactl("drbd", "status").out()).contains("No agent reports");
  }

  @Test
  void fencePeerMarksThePeerOnceAndThenPollsWithTheEpoch() {
    daemon()
        .on(
            Endpoints.FENCE_PEER,
            r ->
                new FencePeerAnswer(
                    r.epoch().isEmpty() ? Word.WAIT : Word.OUTDATED, 7, "bob is behind"));
    Run run = run().hactl("drbd", "fence-peer", "r0", "--peer", "bob");

    assertThat(run.out()).isEqualTo("outdated\n");
    assertThat(daemon().received(FencePeerRequest.class))
        .allMatch(r -> r.device().equals(Optional.of("r0")) && r.peer().equals(BOB))
        .extracting(FencePeerRequest::epoch)
        .containsExactly(Optional.empty(), Optional.of(7L));
  }

  /** Returns a runner that uses {@code script} as {@code drbdadm}. */
  private Run.How drbdadm(String script) throws IOException {
    Path drbdadm = Files.writeString(directory().resolve("drbdadm"), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(drbdadm, PosixFilePermissions.fromString("rwx------"));
    return run().env("PATH", directory() + ":/usr/bin:/bin");
  }

  /** DRBD 8.4 has one unnamed connection. With DRBD 9, another peer may stay disconnected. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ \"$*\" = 'cstate r0' ] && echo Connected",
        "[ \"$*\" = 'cstate r0:bob' ] && echo Connected || printf 'Connected\\nConnecting\\n'"
      })
  void fencePeerStopsPollingWhenThePeerHasReconnected(String script) throws Exception {
    daemon()
        .fail(
            Endpoints.FENCE_PEER,
            new ApiError(
                Kind.REFUSED,
                "may be connected again",
                "",
                "",
                Optional.empty(),
                List.of(Fix.advice("wait"))));
    Run run =
        drbdadm(script).hactl("drbd", "fence-peer", "r0", "--peer", "bob", "--timeout", "20s");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("r0 is connected to bob again");
    assertThat(daemon().received(FencePeerRequest.class)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "Secondary, promotion for the live migration is canceled",
    "Secondary/Unknown, promotion for the live migration is canceled",
    "Primary, connected to bob again",
    "'', connected to bob again"
  })
  void aLostMigrationLinkCancelsOnlyAnUnfinishedPromotion(String role, String message)
      throws Exception {
    daemon()
        .fail(
            Endpoints.FENCE_PEER,
            ApiError.of(Kind.REFUSED, RequestError.MIGRATION_LINK_LOST, "bob has priority"));
    Run run =
        drbdadm("[ \"$*\" = 'role r0' ] && echo %s || echo Connected".formatted(role))
            .hactl("drbd", "fence-peer", "r0", "--peer", "bob");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains(message);
  }

  @Test
  void anUnkillableDrbdadmDoesNotBlockTheRequest() throws Exception {
    daemon()
        .on(
            Endpoints.FENCE_PEER,
            r -> new FencePeerAnswer(r.epoch().isEmpty() ? Word.WAIT : Word.OFF, 7, "bob is lost"));
    // The script ends when the test's directory is deleted.
    String script =
        """
        [ "$*" = 'cstate r0' ] || exit 1
        trap '' TERM
        for second in $(seq 60); do [ -e "$0" ] && sleep 1; done
        echo Connected
        """;
    Run run = drbdadm(script).hactl("drbd", "fence-peer", "r0", "--peer", "bob");
    assertThat(run.out()).isEqualTo("off\n");
  }

  @Test
  void fencePeerPrintsOffForAFencedPeer() {
    daemon().on(Endpoints.FENCE_PEER, r -> new FencePeerAnswer(Word.OFF, 7, "bob is off"));

    assertThat(run().hactl("drbd", "fence-peer", "r0", "--peer", "bob").out()).isEqualTo("off\n");
  }

  @Test
  void fencePeerForALockManagerSendsNoDevice() {
    daemon().on(Endpoints.FENCE_PEER, r -> new FencePeerAnswer(Word.UNLOCKED, 0, "none there"));

    assertThat(run().hactl("drbd", "fence-peer", "--peer", "bob").out()).isEqualTo("unlocked\n");
    assertThat(daemon().received(FencePeerRequest.class))
        .singleElement()
        .satisfies(r -> assertThat(r.device()).isEmpty());
  }

  @Test
  void fencePeerFailsWithTheReasonWhileThePeerMayWrite() {
    daemon().on(Endpoints.FENCE_PEER, r -> new FencePeerAnswer(Word.WAIT, 7, "bob may write"));
    Run run = run().hactl("drbd", "fence-peer", "r0", "--peer", "bob", "--timeout", "1s");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("bob may write");
  }

  @Test
  void fencePeerFailsWithTheReasonIfTheClusterRefuses() {
    daemon()
        .fail(
            Endpoints.FENCE_PEER,
            new ApiError(
                Kind.REFUSED,
                "bob is the one that goes on",
                "",
                "",
                Optional.empty(),
                List.of(Fix.advice("status"))));
    Run run = run().hactl("drbd", "fence-peer", "r0", "--peer", "bob", "--timeout", "1s");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("bob is the one that goes on");
  }

  /** The leader answers the requests, but only the local data is discarded. */
  @Test
  void resolveDiscardsNothingOnTheKeptNodeEvenIfItIsNotTheLeader() throws Exception {
    split();
    daemon().on(Endpoints.HERE, all -> new Here(BOB));
    Run ours =
        drbdadm("exit 0").hactl("drbd", "resolve", "disk", "--keep", "bob", "--reason", "newer");

    assertThat(ours.code()).isEqualTo(ExitCode.OK);
    assertThat(ours.err()).doesNotContain("Discard the changes");
    assertThat(orders())
        .singleElement()
        .isEqualTo(new Order.ReplicaCurrentOrder(new ResourceId("disk"), BOB, "newer"));
  }

  /** A failure of {@code drbdadm connect} is ignored only if the peer has already reconnected. */
  @ParameterizedTest
  @CsvSource({"Connected,0", "StandAlone,5", "'',5"})
  void resolveFailsIfTheReplicaDoesNotReconnect(String state, int code) throws Exception {
    split();
    daemon().on(Endpoints.HERE, all -> new Here(BOB));
    Run run =
        drbdadm("[ $1 = cstate ] && printf '" + state + "' || exit 10")
            .hactl("drbd", "resolve", "disk", "--keep", "bob", "--reason", "newer");

    assertThat(run.code()).isEqualTo(code);
  }

  @Test
  void resolveMasksTheSecretOfAFailedCommand() throws Exception {
    split();
    daemon().on(Endpoints.HERE, all -> new Here(BOB));
    Run run =
        drbdadm(
                "echo \"Command 'drbdsetup-84 connect --shared-secret=hush' terminated\" >&2; exit"
                    + " 10")
            .hactl("drbd", "resolve", "disk", "--keep", "bob", "--reason", "newer");

    assertThat(run.err()).contains("--shared-secret=<masked>").doesNotContain("hush");
  }

  @Test
  void resolveRefusesToDiscardAPromotedReplica() {
    split();
    Run run = run().hactl("drbd", "resolve", "disk", "--keep", "bob", "--yes", "--reason", "older");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("is promoted").contains("hactl standby alice");
    assertThat(orders()).isEmpty();
  }

  @Test
  void resolveRejectsAResourceWithoutReplicas() {
    inSync();

    assertThat(run().hactl("drbd", "resolve", "web", "--keep", "bob").err())
        .contains("reports no replica of 'web'");
  }

  private Run resolveOutdated(Path asked, String... yes) throws IOException {
    SortedMap<NodeName, SortedMap<String, String>> nodes = new TreeMap<>();
    String words = "resource=r0 role=Secondary disk=Outdated peer=bob,Connecting,Unknown,DUnknown";
    nodes.put(ALICE, new TreeMap<>(Map.of("drbd-disk", words)));
    daemon().on(Endpoints.ATTRIBUTES, all -> new NodeAttributes(nodes));
    List<String> command = new ArrayList<>(List.of("drbd", "resolve", "disk", "--keep", "alice"));
    command.addAll(List.of(yes));
    return drbdadm("echo \"$*\" >>" + asked + "; [ $1 != cstate ] || echo Connecting")
        .hactl(command.toArray(String[]::new));
  }

  /** This replica stopped first, and the one with the newer data is permanently lost. */
  @Test
  void resolveAcceptsOutdatedDataOnlyAfterConfirmation() throws Exception {
    Path asked = directory().resolve("asked");

    assertThat(resolveOutdated(asked).code()).isEqualTo(ExitCode.REFUSED);
    assertThat(asked).doesNotExist();
    assertThat(run().hactl("drbd", "status").out())
        .contains("the data on alice is outdated")
        .contains("hactl drbd resolve disk --keep alice");

    assertThat(resolveOutdated(asked, "--yes").code()).isEqualTo(ExitCode.OK);
    assertThat(asked).content().isEqualTo("cstate r0\nprimary --force r0\n");
    assertThat(orders()).hasSize(1);
  }

  @Test
  void statusShowsALostNodeAsUnknown() throws Exception {
    replicas(
        "resource=r0 role=Primary disk=UpToDate peer=bob,Connecting,Unknown,DUnknown"
            + " suspended=fencing",
        Replica.asStale(
            "resource=r0 role=Secondary disk=UpToDate peer=alice,Connected,Primary,UpToDate",
            Replica.Staleness.UNREACHABLE));
    Golden.check("drbd-frozen", allViews());
  }

  @Test
  void statusNamesTheWaysOutIfAllReplicasAreMarked() throws Exception {
    String alone =
        Replica.asMarked(
            "resource=r0 role=Secondary disk=UpToDate peer=peer,Connecting,Unknown,DUnknown");
    replicas(alone, alone);
    clusterIs(with(Standing.MEMBER, behind(), new ReplicaBehind(new ResourceId("disk"), ALICE, 8)));
    Golden.check("drbd-all-marked", allViews());
  }

  private String allViews() {
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(), List.of()));
    daemon().on(Endpoints.JOBS, _ -> new JobList(List.of()));
    Run status = run().hactl("drbd", "status");
    assertThat(status.code()).isEqualTo(ExitCode.CONDITION_FALSE);
    return status.out()
        + run().hactl("volume", "list").out()
        + run().hactl("volume", "show", "disk").out();
  }
}
