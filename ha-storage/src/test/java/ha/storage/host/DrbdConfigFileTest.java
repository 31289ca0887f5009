package ha.storage.host;

import static ha.storage.host.TestVolumes.WEB;
import static ha.storage.host.TestVolumes.file;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.drbd.ManagedDrbdFile;
import ha.model.NodeName;
import ha.model.definition.ResyncRates;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrbdConfigFileTest {
  private static final String HANDLER = "/sbin/had-fence-peer";
  private final DrbdConfigFile current = new DrbdConfigFile(WEB, false);

  @Test
  void theBenchmarkMeasuresTheCurrentFile() throws IOException {
    assertThat(current.withFencing(HANDLER)).isEqualTo(file("web.res"));
  }

  @Test
  void updatesOlderFilesAndChangedRates() throws IOException {
    assertThat(current.updated(file("web-format5.res"))).contains(file("web.res"));
    DrbdConfigFile drbd9 = new DrbdConfigFile(WEB, true);
    assertThat(drbd9.updated(file("web-format5-drbd9.res"))).contains(drbd9.withFencing(HANDLER));
    String slow = new DrbdConfigFile(WEB, false, new ResyncRates(1, 2)).withFencing(HANDLER);
    assertThat(current.updated(slow)).contains(file("web.res"));
  }

  @ParameterizedTest
  @CsvSource({"12, 3072", "2048, 6433"})
  void theActivityLogGrowsWithTheLargestDisk(long gib, int extents) {
    ManagedVolume large = WEB.withDisk(1, disk(gib, 101));
    String small = current.withFencing(HANDLER);

    assertThat(new DrbdConfigFile(large, false).updated(small).orElseThrow())
        .contains("    al-extents " + extents + ";\n");
  }

  @Test
  void theSmallerDiskIsResynchronizedFirst() {
    List<ManagedVolume> disks = List.of(disk(2048, 100), disk(1, 101), disk(1, 102));

    assertThat(disks.stream().sorted(DrbdSettings.order()))
        .extracting(ManagedVolume::minor)
        .containsExactly(101, 102, 100);
  }

  private static ManagedVolume disk(long gib, int minor) {
    return new ManagedVolume(
        WEB.name(),
        WEB.id(),
        gib << 30,
        (gib + 1) << 30,
        minor,
        7900,
        WEB.replicas(),
        Optional.empty(),
        true,
        VerifyState.NONE,
        Optional.empty());
  }

  @Test
  void keepsEdits() throws IOException {
    for (String old : List.of(file("web-format5.res"), file("web.res"))) {
      assertThat(current.updated(old.replace("resync-rate ", "resync-rate 1"))).isEmpty();
      assertThat(current.updated(old.replace("handlers", "disk { c-max-rate 5M; } handlers")))
          .isEmpty();
      assertThat(current.updated(old.replace("192.168.", "10.0.")))
          .contains(file("web.res").replace("192.168.", "10.0."));
    }
  }

  @Test
  void thePeerLeavesAndReturnsWithTheFenceHandler() throws IOException {
    NodeName bob = WEB.nodes().getLast();
    String single = new DrbdConfigFile(WEB.onlyOn(bob), false).withFencing(HANDLER);
    assertThat(single)
        .matches(ManagedDrbdFile::isSingle)
        .doesNotContain("alice", "192.168.", HANDLER);
    assertThat(DrbdConfigFile.withoutPeer(file("web.res"), bob)).contains(single);
    assertThat(DrbdConfigFile.withoutPeer(single, bob)).contains(single);
    assertThat(current.withPeer(single, HANDLER)).contains(file("web.res"));
  }
}
