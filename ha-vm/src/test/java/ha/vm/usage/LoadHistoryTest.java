package ha.vm.usage;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.UsageMessages.MeasuredLoad;
import ha.api.UsageMessages.NodeUsage;
import ha.api.UsageMessages.OfNodeHistory;
import ha.api.UsageMessages.UsageHistory;
import ha.api.UsageMessages.UsageMark;
import ha.api.UsageMessages.UsageMarkKind;
import ha.api.UsageMessages.UsagePeriod;
import ha.api.UsageMessages.UsagePoint;
import ha.api.job.VolumeRequest;
import ha.host.schedule.VirtualTasks;
import ha.host.view.VmSample;
import ha.jobs.ScriptedApi;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedHost;
import ha.vm.VmCluster;
import ha.vm.query.VmQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoadHistoryTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final Optional<ResourceId> WEB = Optional.of(new ResourceId("web"));
  @TempDir private Path directory;

  @Test
  void theHistoryIsBoundedAndSurvivesARestart() throws IOException {
    Instant at = START;
    for (int step = 0; step < 12 * 24 * 9; step++) {
      at = START.plus(Duration.ofMinutes(5L * step));
      new UsageFiles(directory).add(WEB, at, cpu(step % 2));
    }
    UsageFiles files = new UsageFiles(directory);

    assertThat(Files.size(directory.resolve("vm-web"))).isLessThan(24_000);
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(directory.resolve("vm-web"))))
        .isEqualTo("rw-------");
    assertThat(files.read(WEB, UsagePeriod.HOUR, at)).hasSize(12);
    assertThat(files.read(WEB, UsagePeriod.DAY, at))
        .hasSize(144)
        .map(UsagePoint::load)
        .containsOnly(cpu(0.5));
    assertThat(files.read(WEB, UsagePeriod.WEEK, at))
        .hasSize(168)
        .map(UsagePoint::samples)
        .containsOnly(12);
    assertThat(files.read(WEB, UsagePeriod.DAY, at.plus(Duration.ofDays(1)))).isEmpty();
    files.keepOnly(List.of());
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void damageAndAWrongClockCostOnlyTheirOwnPoints() throws IOException {
    UsageFiles files = new UsageFiles(directory);
    Files.writeString(directory.resolve("vm-web"), "garbage".repeat(100));
    files.add(WEB, START.plus(Duration.ofDays(3650)), cpu(1));
    files.add(WEB, START, cpu(0.25));

    assertThat(files.read(WEB, UsagePeriod.HOUR, START))
        .containsExactly(new UsagePoint(START, 1, cpu(0.25)));
    assertThat(new UsageMarks(directory.resolve("vm-web")).read()).isEmpty();
  }

  @Test
  void aRateNeedsTwoRecentSamplesOfTheSameBoot() {
    LoadMeter<String> meter = new LoadMeter<>();

    assertThat(meter.update(sample(0, 1000), START)).isEmpty();
    assertThat(meter.update(sample(10, 1500), START.plusSeconds(10)).values())
        .map(MeasuredLoad::cpu)
        .containsExactly(Optional.of(0.25));
    assertThat(meter.update(sample(10, 1500), START.plusSeconds(20)).values())
        .map(MeasuredLoad::memory)
        .containsExactly(Optional.of(3072.0));
    assertThat(meter.update(sample(10, 1500), START.plusSeconds(60))).isEmpty();
    assertThat(meter.update(sample(70, 5), START.plusSeconds(70)).values())
        .map(MeasuredLoad::cpu)
        .containsExactly(Optional.empty());
  }

  @Test
  void aClusterWithoutVmsReadsItsFreeSpaceOnRequest(@TempDir Path state) {
    SimulatedHost host = new SimulatedHost();
    host.lvm.addGroup("vg0", "/dev/sdb", 100L << 30);
    VirtualTasks daemon = new VirtualTasks();
    var addresses =
        new GuestAddresses(new VmQueries(host, Optional::empty, new ScriptedApi()), daemon.tasks);
    UsageWatch watch = new UsageWatch(TestLeader.ALICE, host, state, addresses);
    watch.schedule(daemon.tasks);
    Definitions empty = YamlReader.definitionsIn("test", TestLeader.YAML).orElseThrow();
    daemon.publish(empty, ClusterRecord.EMPTY);
    assertThat(host.commands()).isEmpty();

    for (int request = 0; request < 3; request++) {
      watch.usage(true);
      daemon.pass(Duration.ofSeconds(5));
    }
    assertThat(host.commands()).hasSize(1);
    NodeUsage usage = watch.usage(true);
    ReservedSpace space = ReservedSpace.of(empty, List.of(), List.of());
    assertThat(space.largestReplicatedDiskBytes(List.of(usage), 2)).isEmpty();
    assertThat(space.largestReplicatedDiskBytes(List.of(usage, usage), 2)).contains(99L << 30);
  }

  @Test
  void aGraphOfAnOlderVersionFollowsItsVm() throws IOException, Refusal {
    VmCluster cluster =
        new VmCluster(
            TestLeader.YAML
                + "vms:\n"
                + "  web: {disks: {root: {size: 1G}}}\n"
                + "  next: {disks: {root: {size: 1G}}}\n");
    ResourceId web = cluster.create(VmCluster.WEB).name();
    ResourceId next = cluster.create(new ResourceId("next")).name();
    Instant now = Instant.now();
    new UsageFiles(directory).add(WEB, now, cpu(0.25));
    Files.write(
        directory.resolve("marks.json"),
        Json.bytes(List.of(new UsageMark(now, UsageMarkKind.BACKUP, web, Optional.empty()))));
    SimulatedHost host = new SimulatedHost();
    VirtualTasks daemon = new VirtualTasks();
    UsageWatch watch =
        new UsageWatch(
            TestLeader.ALICE,
            host,
            directory,
            new GuestAddresses(
                new VmQueries(host, Optional::empty, new ScriptedApi()), daemon.tasks));
    watch.schedule(daemon.tasks);
    daemon.publish(cluster.leader.context().definitions(), cluster.leader.record);
    daemon.pass(Duration.ofMinutes(2));

    ResourceId old = new ResourceId("old");
    for (var rename :
        List.of(new VolumeRequest.RenameVm(web, old), new VolumeRequest.RenameVm(next, web))) {
      cluster.stop(rename.name());
      cluster.submit(rename);
      cluster.finish();
    }
    daemon.publish(cluster.leader.context().definitions(), cluster.leader.record);

    UsageHistory moved =
        watch.history(new OfNodeHistory(TestLeader.ALICE, Optional.of(old), UsagePeriod.DAY));
    assertThat(moved.points()).map(UsagePoint::load).containsExactly(cpu(0.25));
    assertThat(moved.marks()).map(UsageMark::vm).containsExactly(old);
    UsageHistory other = watch.history(new OfNodeHistory(TestLeader.ALICE, WEB, UsagePeriod.DAY));
    assertThat(other.points()).isEmpty();
    assertThat(other.marks()).isEmpty();
  }

  private static Map<String, VmSample> sample(int second, int userTicks) {
    String stat =
        "cpu  %d 0 7 %d 3 0 1 0 0 0\ncpu0 1 0 1 1 1 0 0 0 0 0\ncpu1 1 0 1 1 1 0 0 0 0 0\nintr 5\n"
            .formatted(userTicks, 99 * second);
    return Map.of(
        "server",
        ServerCounters.ofLinux(
                stat,
                "MemTotal:       4 kB\nMemFree:   0 kB\nMemAvailable:   1 kB\n",
                START.plusSeconds(second))
            .sample());
  }

  private static MeasuredLoad cpu(double share) {
    return MeasuredLoad.of(index -> Optional.of(share).filter(_ -> index == 0));
  }
}
