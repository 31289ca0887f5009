package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.job.VolumeRequest;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.jobs.JobLocks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.storage.feature.StorageFeature;
import ha.storage.plan.VolumeJobs;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import ha.storage.simulated.ToolCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** A reconciler for one volume on a simulated host, in virtual time. */
public abstract class ReconcilerFixture {
  protected static final NodeName ALICE = new NodeName("alice");
  protected static final ResourceId WEB = new ResourceId("web");
  static final ManagedVolume VOLUME =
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
  static final String YAML =
      """
      cluster: {name: test, fencing: false, resync-max-rate: 8}
      nodes: {alice: {links: [10.0.0.1, 10.1.0.1]}, bob: {links: [10.0.0.2, 10.1.0.2]}}
      resources:
        web: {agent: drbd, with: {resource: web}, promotable: {clone-max: 2, notify: true}}
      """;

  final SimulatedHost host = new SimulatedHost();
  final List<String> requested = new ArrayList<>();
  List<String> reported = List.of();
  ManagedVolume volume = VOLUME;
  String yaml = YAML;
  private final VirtualTasks daemon = new VirtualTasks();

  protected ReconcilerFixture(Function<CoreSnapshot, Definitions> withOverrides) {
    host.drbd.load("8.4.11");
    host.addresses.add("10.0.0.1");
    host.write(
        DrbdConfigFile.path(VOLUME),
        new DrbdConfigFile(VOLUME, false).withFencing(host.fenceHandler()));
    new VolumeReconciler(
            ALICE,
            host,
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
            withOverrides,
            (record, volume) ->
                new JobLocks(StorageFeature.JOBS, record.jobs()).changer(VolumeJobs.LOCK, volume))
        .schedule();
  }

  protected void tick(LedgerEntry... changes) {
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

  private static ManagedVolume.Backing backing(String node) {
    return new ManagedVolume.Backing(
        new NodeName(node),
        node.equals("alice") ? "10.0.0.1" : "10.0.0.2",
        "ha",
        "web",
        Optional.empty());
  }

  protected List<String> commands() {
    return host.commands().stream().map(ToolCall::program).toList();
  }

  String file() {
    return host.read(DrbdConfigFile.path(VOLUME)).orElseThrow();
  }

  @AfterEach
  protected void noFileWasDeleted() {
    assertThat(host.paths(PathUse.DELETE)).isEmpty();
  }
}
