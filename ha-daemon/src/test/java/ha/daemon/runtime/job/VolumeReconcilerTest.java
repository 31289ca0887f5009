package ha.daemon.runtime.job;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.api.job.VolumeRequest;
import ha.core.api.config.JobFeatures;
import ha.core.controller.plan.EffectiveConfig;
import ha.host.schedule.VirtualTasks;
import ha.jobs.JobLocks;
import ha.jobs.JobUpdate;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.CloudInitSeed;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.storage.host.DrbdConfigFile;
import ha.storage.host.StorageHost;
import ha.storage.host.VolumeReconciler;
import ha.storage.plan.VolumeJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class VolumeReconcilerTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final ResourceId WEB = new ResourceId("web");
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          WEB,
          "id",
          1,
          1,
          100,
          7900,
          List.of(backing("alice"), backing("bob")),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());
  private static final String YAML =
      """
      cluster: {name: test, fencing: false, resync-max-rate: 8}
      nodes: {alice: {links: [10.0.0.1, 10.1.0.1]}, bob: {links: [10.0.0.2, 10.1.0.2]}}
      resources:
        web: {agent: drbd, with: {resource: web}, promotable: {clone-max: 2, notify: true}}
      """;

  private final List<String> commands = new ArrayList<>();
  private final List<String> requested = new ArrayList<>();
  private List<String> reported = List.of();
  private List<String> failing = List.of();
  private List<String> addresses = List.of("10.0.0.1");
  private ManagedVolume volume = VOLUME;
  private String yaml = YAML;
  private final VirtualTasks daemon = new VirtualTasks();
  private String file = new DrbdConfigFile(VOLUME, false).withFencing("handler");

  VolumeReconcilerTest() {
    new VolumeReconciler(
            ALICE,
            new OneFileHost(),
            daemon.tasks,
            new VolumeReconciler.ReconcilerRequests() {
              @Override
              public void retryStart(ResourceId resource) {}

              @Override
              public void changeAddress(VolumeRequest.ChangeReplicaAddress change) {
                requested.add(change.address());
              }

              @Override
              public void report(List<String> problems) {
                reported = problems;
              }
            },
            state ->
                EffectiveConfig.apply(
                    state.definitions().orElseThrow(), state.record(), Instant.EPOCH),
            (record, volume) ->
                new JobLocks(JobFeatures.ALL, record.jobs()).changer(VolumeJobs.LOCK, volume))
        .schedule();
  }

  @Test
  void appliesTheRatesAndThenStartsNoMorePrograms() {
    tick();
    assertThat(file).contains("c-max-rate 8192k;", "c-min-rate 8192k;");
    commands.clear();
    tick();
    assertThat(commands).isEmpty();
  }

  @Test
  void doesNothingInMaintenanceMode() {
    for (OperatorOverride mode :
        List.of(
            new OperatorOverride.ClusterMaintenance(Optional.empty()),
            new OperatorOverride.NodeMaintenance(ALICE, Optional.empty()),
            new OperatorOverride.Unmanaged(WEB, Optional.empty()))) {
      tick(new LedgerEntry.OverrideSet(Instant.EPOCH, mode, "root", ""));
      assertThat(commands).as(mode.key()).isEmpty();
    }
  }

  @Test
  void leavesTheFileToAJobButTunesItsResync() {
    tick(job(JobAction.ATTACH));
    assertThat(commands).isEmpty();
    tick(job(JobAction.WAIT_UNTIL_SYNCED));
    assertThat(commands).containsExactly("drbdsetup");
    assertThat(file).doesNotContain("8192k");
  }

  @Test
  void writesAMissingSeedAndReportsAFailure() {
    volume = VOLUME.withSeed(Optional.of(new CloudInitSeed("/seed.iso", new TreeMap<>())));
    failing = List.of("test", "xorrisofs");
    tick();
    assertThat(reported).singleElement().asString().contains("xorrisofs");

    failing = List.of("test");
    tick();
    assertThat(commands).containsSubsequence("xorrisofs", "mv");
    assertThat(reported).isEmpty();
  }

  @Test
  void followsItsOwnLinkOnceTheHostHasTheAddress() {
    var former = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, "root", "");
    yaml = YAML.replace("10.0.0.", "10.7.0.");
    tick(former);
    assertThat(requested).isEmpty();

    addresses = List.of("10.0.0.1", "10.7.0.1", "10.1.0.1");
    tick(former);
    assertThat(requested).containsOnly("10.7.0.1");

    volume = VOLUME.withReplicasOn(ALICE, own -> own.withAddress("10.7.0.1"));
    tick(former);
    assertThat(file).contains("ipv4 10.7.0.1:7900;", "ipv4 10.0.0.2:7900;");
  }

  @Test
  void keepsAWorkingAddressThatTheAdministratorHasWritten() {
    file = file.replace("10.0.0.", "172.16.0.");
    addresses = List.of("10.0.0.1", "172.16.0.1");
    tick();
    assertThat(file).contains("172.16.0.1:", "172.16.0.2:");
  }

  private void tick(LedgerEntry... changes) {
    List<LedgerEntry> entries = new ArrayList<>(List.of(changes));
    entries.add(new LedgerEntry.VolumeChanged(Instant.EPOCH, WEB, Optional.of(volume)));
    entries.add(
        new LedgerEntry.AttributeChanged(
            Instant.EPOCH, ALICE, "drbd-web", Optional.of("role=Primary"), "agent"));
    ClusterRecord record = ClusterRecord.EMPTY;
    for (LedgerEntry entry : entries) {
      record = record.apply(record.position(), entry);
    }
    daemon.publish(YamlReader.definitionsIn("cluster.yaml", yaml).orElseThrow(), record);
    daemon.pass(Duration.ofMinutes(1));
  }

  private static LedgerEntry job(JobAction action) {
    JobPlan plan =
        new JobPlan(
            JobPlan.JobKind.REPLACE_DISK,
            List.of(VOLUME),
            List.of(new JobStep(action, WEB, List.of(ALICE))),
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new LedgerEntry.JobChanged(
        Instant.EPOCH, JobUpdate.start(1, plan, "root", Instant.EPOCH), "");
  }

  private static ManagedVolume.Backing backing(String node) {
    return new ManagedVolume.Backing(
        new NodeName(node),
        node.equals("alice") ? "10.0.0.1" : "10.0.0.2",
        "ha",
        "web",
        Optional.empty());
  }

  private final class OneFileHost implements StorageHost {
    @Override
    public CommandOutcome run(Command command, Duration timeout) {
      commands.add(command.arguments().getFirst());
      return new CommandOutcome.Exited(
          failing.contains(commands.getLast()) ? 1 : 0, "", Duration.ZERO);
    }

    @Override
    public boolean hasAddress(String address) {
      return addresses.contains(address);
    }

    @Override
    public boolean hasProgram(String program) {
      return true;
    }

    @Override
    public String fenceHandler() {
      return "handler";
    }

    @Override
    public Optional<String> read(String path) {
      return Optional.of(path.equals("/proc/drbd") ? "version: 8.4.11 (api:1/proto:86-101)" : file);
    }

    @Override
    public void write(String path, String text) {
      file = text;
    }

    @Override
    public void delete(String path) {
      throw new AssertionError(path);
    }

    @Override
    public List<String> list(String directory) {
      return List.of();
    }
  }
}
