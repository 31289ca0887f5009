package ha.vm.usage;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.NodeAttributes;
import ha.api.ResourceStatus;
import ha.api.UsageMessages.MeasuredLoad;
import ha.api.UsageMessages.UsagePeriod;
import ha.api.UsageMessages.UsagePoint;
import ha.host.view.VmSample;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.vm.HostReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
  void aNewVmMustFitOnTheSmallerServerBesideAllRunningOnes() {
    NodeName alice = new NodeName("alice");
    NodeName bob = new NodeName("bob");
    SpareCapacity pair = new SpareCapacity(List.of(alice, bob));
    SortedMap<NodeName, SortedMap<String, String>> reports = new TreeMap<>();
    List<ResourceStatus> vms = List.of(vm(Role.STARTED), vm(Role.STARTED), vm(Role.STOPPED));

    reports.put(alice, new TreeMap<>(Map.of(HostReport.MEMORY, "8192")));
    assertThat(pair.memory(new NodeAttributes(reports), vms)).isEmpty();
    reports.put(bob, new TreeMap<>(Map.of(HostReport.MEMORY, "3072")));
    assertThat(pair.memory(new NodeAttributes(reports), vms)).contains(1L << 30);
  }

  private static ResourceStatus vm(Role target) {
    var details =
        new ResourceStatus.VmStatus(
            Optional.empty(),
            Optional.of(1L << 30),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    return new ResourceStatus(
        WEB.orElseThrow(),
        ResourceStatus.Kind.PRIMITIVE,
        "libvirt",
        target,
        true,
        "",
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(details));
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
