package ha.storage.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.Command;
import ha.host.drbd.DrbdAction;
import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.storage.host.DiskFile;
import ha.storage.host.StorageTools;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SimulatedHostTest {
  private static final int EXTENT = 4 << 20;

  private final SimulatedHost host = new SimulatedHost();
  private final StorageTools tools = new StorageTools(host);
  private final SimulatedLvm.Group group = host.lvm.addGroup("ha", "/dev/sda", 4 * EXTENT);

  @Test
  void anUnknownCommandIsNotAnOrdinaryFailure() {
    for (String line :
        List.of("mkfs /dev/sda", "lvm vgsplit", "drbdadm wipe-md web", "sh -c true")) {
      assertThatThrownBy(() -> tools.succeeds(line.split(" ", -1)))
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining(line);
    }
  }

  @Test
  void aFixedAnswerHasNoEffectButATimeoutHasOne() throws Exception {
    List<String> create = LvmDriver.create("ha", "web", 1, List.of("a", "b"), List.of());
    Runnable repair = host.answer("lvcreate", 5, "");
    assertThat(tools.succeeds(create)).isFalse();
    assertThat(host.list("/dev/ha")).isEmpty();

    repair.run();
    host.timeOut("lvcreate");
    assertThat(tools.succeeds(create)).isFalse();
    LvmRow created = tools.query(LvmDriver.logicalVolumes()).getFirst();
    assertThat(created.bytes()).isEqualTo(EXTENT);
    assertThat(created.volumeTags()).containsExactly("a", "b");
  }

  @Test
  void aSnapshotKeepsTheOldDataUntilItOverflows() throws Exception {
    SparseBlocks origin = host.lvm.addVolume(group, "web", 2 * EXTENT).data;
    origin.write(65_535, new byte[] {1, 2});
    tools.run(LvmDriver.createSnapshot("ha/web", "old", EXTENT, 65_536, List.of()));
    origin.write(0, new byte[EXTENT / 2]);
    try (DiskFile snapshot = host.open("/dev/ha/old", false)) {
      byte[] found = new byte[3];
      snapshot.read(ByteBuffer.wrap(found), 65_534);
      assertThat(found).containsExactly(0, 1, 2);
    }
    assertThat(tools.query(LvmDriver.snapshotUsage()).getFirst().snapshotUsedBytes())
        .isEqualTo(EXTENT / 2);

    try (DiskFile snapshot = host.open("/dev/ha/old", false)) {
      origin.write(EXTENT, new byte[EXTENT]);
      assertThatThrownBy(() -> snapshot.read(ByteBuffer.allocate(1), 0))
          .hasMessageContaining("Input/output error");
    }
    tools.run(LvmDriver.remove("ha/web"));
    assertThat(group.freeBytes).isEqualTo(4 * EXTENT);
  }

  @Test
  void anAttachedSecondaryCanBeNeitherOpenedNorRemoved() throws Exception {
    host.drbd.up("web").attach(100, host.lvm.addVolume(group, "web", EXTENT), 4096);
    assertThatThrownBy(() -> host.open("/dev/drbd100", false))
        .hasMessageContaining("Wrong medium type");
    assertThatThrownBy(() -> host.open("/dev/drbd100", true))
        .hasMessageContaining("Read-only file system");
    assertThat(tools.succeeds(LvmDriver.remove("ha/web"))).isFalse();
  }

  @Test
  void aCallerThatParsesTheOutputGetsNoErrorText() throws Exception {
    Command remove = Command.of(LvmDriver.remove("other/web"), new TreeMap<>());
    assertThat(host.run(remove, Duration.ZERO).output())
        .isEqualTo("  Volume group \"other\" not found\n  Cannot process volume group other\n");
    assertThat(host.run(remove.forParsing(), Duration.ZERO).output()).isEmpty();
  }

  @Test
  void anEmptyDrbdConfigurationCanBeDumped() throws Exception {
    assertThat(tools.succeeds("drbdadm", "dump", "all")).isTrue();
    assertThat(tools.succeeds("drbdadm", "dump", "web")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"8.4.11, 0", "9.3.3, 1"})
  void onlyDrbd8CopiesTheMarkedBlocksAtAReconnection(String version, byte left) throws Exception {
    host.drbd.load(version);
    var backing = host.lvm.addVolume(group, "web", EXTENT);
    SimulatedDrbd.Minor minor = host.drbd.up("web").attach(100, backing, 4096);
    backing.data.write(0, new byte[] {1});
    minor.outOfSyncKib = 4;
    tools.run(DrbdAction.DISCONNECT.on("web"));
    tools.run(DrbdAction.CONNECT.on("web"));
    assertThat(minor.outOfSyncKib).isZero();
    assertThat(minor.read(0, 1)).containsExactly(left);
  }
}
