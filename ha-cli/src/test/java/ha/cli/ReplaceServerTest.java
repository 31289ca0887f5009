package ha.cli;

import static ha.cli.Samples.ALICE;
import static ha.cli.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest;
import ha.cli.setup.ReplaceOptions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.ReplacementDetail;
import ha.model.ledger.Revision;
import ha.model.snapshot.Standing;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeSnapshot;
import ha.setup.SetupFailure;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The terminal's part of {@code hactl init --replace}. */
class ReplaceServerTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [192.168.9.1], fence: [alice-bmc]}
        bob: {links: [192.168.9.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
      """;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void describeCluster() {
    var spec =
        new SnapshotSpec("1", Optional.of("before-upgrade"), WEB, List.of(BOB), Optional.empty());
    var snapshot =
        new VolumeSnapshot(
            spec,
            Samples.NOW,
            VolumeSnapshot.SnapshotConsistency.STOPPED,
            List.of(),
            Duration.ZERO);
    List<ManagedVolume.Backing> replicas =
        Stream.of(ALICE, BOB)
            .map(node ->
                new ManagedVolume.Backing(node, "192.168.9.1", "ha", "web", Optional.empty()))
            .toList();
    ManagedVolume volume =
        new ManagedVolume(
                WEB,
                "1",
                1,
                1,
                100,
                7900,
                replicas,
                Optional.empty(),
                true,
                VerifyState.NONE,
                Optional.empty())
            .withSnapshots(List.of(snapshot));
    daemon()
        .on(Endpoints.CONFIG, _ -> new Revision(1, Samples.NOW, YAML, "root", ""))
        .on(Endpoints.JOBS, _ -> new JobList(List.of()))
        .on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(volume), List.of()));
    currentOn(ALICE, BOB);
  }

  @Test
  void theServerWithTheOnlyCurrentDataIsKeptRunning() {
    currentOn(BOB);
    assertThatThrownBy(init("--replace", "bob", "--yes")::prepare)
        .isInstanceOfSatisfying(
            SetupFailure.class, e -> assertThat(e.remedy()).startsWith("keep bob running"))
        .hasMessageContaining("bob may have the only current data of web");
    assertThat(daemon().received(JobRequest.class)).isEmpty();
  }

  @Test
  void aDisconnectedSecondaryDoesNotReplaceTheServer() {
    SortedMap<NodeName, SortedMap<String, String>> reports = new TreeMap<>();
    for (NodeName node : List.of(ALICE, BOB)) {
      reportIn(reports, node, "disk=UpToDate peer=peer,Connecting,Unknown,DUnknown");
    }
    daemon().on(Endpoints.ATTRIBUTES, _ -> new NodeAttributes(reports));
    assertThatThrownBy(init("--replace", "bob", "--yes")::prepare)
        .hasMessageContaining("bob may have the only current data of web");
  }

  @Test
  void theLossesAreShownBeforeTheConfirmation() {
    daemon()
        .on(
            Endpoints.START_JOB,
            _ -> new JobAnswer(Optional.of(job(0)), "", List.of("Only bob has it.")));
    assertThatThrownBy(init("--replace", "bob")::prepare).hasMessageContaining("confirmation");
    assertThat(output()).contains("Only bob has it.");
    assertThat(started()).isEmpty();
  }

  @Test
  void aPlainInitResumesTheWaitingReplacement() throws SetupFailure {
    clusterIs(Samples.withNode(Samples.healthy(), BOB, Standing.LEFT));
    jobIs(job(0));
    ReplaceOptions init = init();
    assertThat(init.prepare()).isTrue();
    assertThat(init.joined()).isEmpty();
    assertThat(init.commandForNewCode()).isEqualTo("hactl init --replace bob");
  }

  @Test
  void aServerThatHasJoinedNeedsNoCodeAndNoSecondJob() throws SetupFailure {
    jobIs(job(2));
    ReplaceOptions init = init("--replace", "bob", "--disk", "bob=/dev/sdc");
    assertThat(init.prepare()).isTrue();
    assertThat(init.joined()).contains("bob");

    jobIs(job(2, JobState.DONE));
    assertThat(init.replicate("bob")).isZero();
    assertThat(output()).contains("bob is a member, and has its replicas");
    assertThat(started())
        .containsExactly(new VolumeRequest.ReplaceServer(BOB, Optional.of("/dev/sdc")));
  }

  private void currentOn(NodeName... nodes) {
    SortedMap<NodeName, SortedMap<String, String>> reports = new TreeMap<>();
    for (NodeName node : List.of(ALICE, BOB)) {
      String disk = List.of(nodes).contains(node) ? "UpToDate" : "Inconsistent";
      reportIn(reports, node, "disk=" + disk + " peer=peer,Connected,Secondary,UpToDate");
    }
    daemon().on(Endpoints.ATTRIBUTES, _ -> new NodeAttributes(reports));
  }

  private static void reportIn(
      Map<NodeName, SortedMap<String, String>> reports, NodeName node, String words) {
    reports.put(node, new TreeMap<>(Map.of("drbd-web", "resource=web role=Secondary " + words)));
  }

  private void jobIs(Job job) {
    daemon()
        .on(Endpoints.JOBS, _ -> new JobList(List.of(job)))
        .on(Endpoints.START_JOB, _ -> new JobAnswer(Optional.of(job), "", List.of()));
  }

  private static Job job(int position) {
    return job(position, JobState.RUNNING);
  }

  private static Job job(int position, JobState state) {
    List<JobStep> steps =
        Stream.of(
                JobAction.WAIT_FOR_NEW_SERVER,
                JobAction.ACTIVATE_NEW_SERVER,
                JobAction.WAIT_FOR_NEW_REPLICAS)
            .map(action -> JobStep.ofServer(action, BOB))
            .toList();
    var detail =
        new ReplacementDetail(
            BOB, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of());
    var plan =
        new JobPlan(
            JobPlan.JobKind.REPLACE_SERVER,
            List.of(),
            steps,
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(detail));
    return new Job(
        4,
        plan,
        "root@alice",
        Samples.NOW,
        Samples.NOW,
        state,
        position,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        JobResult.NONE);
  }

  private List<VolumeRequest> started() {
    return daemon().received(JobRequest.class).stream()
        .filter(request -> !request.dryRun())
        .map(JobRequest::request)
        .toList();
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private ReplaceOptions init(String... options) {
    return new ReplaceOptions(contextWritingTo(out), options);
  }
}
