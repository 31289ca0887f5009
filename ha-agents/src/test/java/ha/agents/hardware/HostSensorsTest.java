package ha.agents.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import ha.model.hardware.SensorReading;
import ha.posix.ProgramFiles;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostSensorsTest {
  private static final String PASSED = "'smart_status':{'passed':true}";

  private final Path root;
  private final HostSensors sensors;
  private final List<List<String>> calls = new ArrayList<>();
  private MonoTime now = MonoClock.SYSTEM.now();
  private CommandOutcome outcome = new CommandOutcome.NotStarted("");

  HostSensorsTest(@TempDir Path root) {
    this.root = root;
    Commands commands =
        (command, _) -> {
          calls.add(command.arguments());
          return outcome;
        };
    sensors = new HostSensors(root, commands, () -> now);
  }

  private void sys(String file, String content) throws IOException {
    Path path = root.resolve("sys").resolve(file);
    Files.createDirectories(path.resolve("..").normalize());
    Files.writeString(path, content + "\n");
  }

  private void install(String program) throws IOException {
    Path sbin = Files.createDirectories(root.resolve("usr/sbin"));
    ProgramFiles.write(
        sbin.resolve("smartctl"), "rwx------", "#!/bin/sh\nexec " + program + " \"$@\"\n");
    sys("block/sda/device/vendor", "ATA     ");
    sys("block/vda/size", "8");
    sys("block/sdb/size", "0");
  }

  private static String text(List<SensorReading> readings) {
    return String.join(
        "; ",
        readings.stream()
            .map(r -> (r.name() + " " + r.condition() + " " + r.detail()).strip())
            .toList());
  }

  private String disks(int status, String json) throws InterruptedException {
    String output = ("{'smartctl':{}," + json + "}").replace('\'', '"');
    outcome = new CommandOutcome.Exited(status, output, Duration.ZERO);
    return text(sensors.readDisks());
  }

  private static String ata(int id, String name, long value, String text) {
    return "%s,'ata_smart_attributes':{'table':[{'id':%d,'name':'%s','raw':{'value':%d,'string':'%s'}}]}"
        .formatted(PASSED, id, name, value, text);
  }

  @Test
  void missingToolsAndVirtualDisksAreNoFault() throws Exception {
    sys("block/sda/size", "8");
    assertThat(sensors.readKernel()).isEmpty();
    assertThat(sensors.readDisks()).isEmpty();
    install("/bin/true");
    assertThat(disks(4, "'smart_support':{'available':false}")).isEmpty();
    assertThat(calls).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, OK", "4, OK", "8, CRITICAL", "16, WARNING", "32, OK", "64, OK"})
  void exitBitsAreInterpreted(int status, String condition) throws Exception {
    install("/bin/true");
    assertThat(disks(status, PASSED)).startsWith("sda " + condition);
  }

  @ParameterizedTest
  @CsvSource({
    "5, Reallocated_Sector_Ct, 65538, 2 (0 1), WARNING new errors in the last 24 hours: 2",
    "187, Reported_Uncorrect, 3, 3, WARNING new errors in the last 24 hours: 3",
    "188, Command_Timeout, 4295032836, 4295032836, WARNING new errors in the last 24 hours: 4",
    "197, Current_Pending_Sector, 8, 8, WARNING unreadable sectors: 8",
    "197, Total_Pending_Sectors, 8, 8, WARNING new errors in the last 24 hours: 8",
    "198, Offline_Uncorrectable, 1, 1, WARNING new errors in the last 24 hours: 1",
    "198, Host_Reads_GiB, 900, 900, OK",
    "9, Power_On_Hours, 900, 900, OK"
  })
  void ataErrorsAreCounted(int id, String name, long value, String text, String expected)
      throws Exception {
    install("/bin/true");
    assertThat(disks(0, ata(id, name, 0, "0"))).isEqualTo("sda OK");
    assertThat(disks(0, ata(id, name, value, text))).isEqualTo("sda " + expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ",'nvme_smart_health_information_log':{'media_errors':N}",
        ",'scsi_grown_defect_list':N",
        ",'scsi_error_counter_log':{'write':{'total_uncorrected_errors':N}}"
      })
  void onlyNewErrorsWarnAndOnlyForADay(String counter) throws Exception {
    install("/bin/true");
    assertThat(disks(0, PASSED + counter.replace("N", "5"))).isEqualTo("sda OK");
    String grown = PASSED + counter.replace("N", "7");
    assertThat(disks(0, grown)).contains("WARNING").endsWith(": 2");
    now = now.plus(Duration.ofHours(23));
    assertThat(disks(0, grown)).contains("WARNING");
    now = now.plus(Duration.ofHours(2));
    assertThat(disks(0, grown)).isEqualTo("sda OK");
  }

  @Test
  void aSleepingDiskKeepsItsReading() throws Exception {
    install("/bin/true");
    assertThat(disks(3, "'device':{}")).isEqualTo("sda UNKNOWN the disk is in standby");
    assertThat(calls.getFirst()).contains("--nocheck=standby,3", "--device=sat");
    assertThat(disks(0, "'smart_status':{'passed':false}")).contains("CRITICAL");
    assertThat(disks(3, "'device':{}")).contains("CRITICAL");
    sys("block/sda/device/power/runtime_status", "suspended");
    assertThat(disks(0, PASSED)).contains("CRITICAL");
    assertThat(calls).hasSize(3);
  }

  @Test
  void anUnreadableDiskIsUnknownAndBlocksOnlyOneProcess() throws Exception {
    install("/bin/true");
    assertThat(disks(0, PASSED)).isEqualTo("sda OK");
    assertThat(disks(4, "'device':{}")).isEqualTo("sda UNKNOWN no SMART status");
    assertThat(disks(1, "invalid")).contains("UNKNOWN", "version 7.0");
    outcome = new CommandOutcome.Expired("", List.of(), List.of("smartctl"));
    assertThat(text(sensors.readDisks())).isEqualTo("sda UNKNOWN smartctl timed out");
    assertThat(disks(0, PASSED)).contains("timed out");
    assertThat(calls).hasSize(4);
  }

  @Test
  @NeedsPackages
  void theRealSmartctlAcceptsTheOptions() throws Exception {
    String program = "/usr/sbin/smartctl";
    Needs.that(Files.exists(Path.of(program)), "the package smartmontools is not installed");
    install(program);
    assertThat(text(new HostSensors(root).readDisks()))
        .startsWith("sda UNKNOWN Smartctl open device");
  }

  @ParameterizedTest
  @CsvSource({"0, check, OK", "1, idle, CRITICAL", "1, recover, WARNING", "x, idle, UNKNOWN"})
  void raidArraysAreRead(String degraded, String action, String condition) throws IOException {
    sys("block/md0/md/degraded", degraded);
    sys("block/md0/md/sync_action", action);
    sys("block/md1/md/level", "raid0");
    assertThat(text(sensors.readKernel())).startsWith("md0 " + condition).doesNotContain("md1");
  }

  @ParameterizedTest
  @CsvSource({"59, 0, OK", "60, 0, WARNING", "0, 0, OK", "50, 1, CRITICAL", "x, 0, UNKNOWN"})
  void memoryErrorsAreRead(String corrected, String uncorrected, String condition)
      throws IOException {
    String controller = "devices/system/edac/mc/mc0/";
    sys(controller + "ce_count", "50");
    sys(controller + "ue_count", "0");
    assertThat(text(sensors.readKernel())).isEqualTo("mc0 OK");
    sys(controller + "ce_count", corrected);
    sys(controller + "ue_count", uncorrected);
    assertThat(text(sensors.readKernel())).startsWith("mc0 " + condition);
  }

  @ParameterizedTest
  @CsvSource({"up, up, OK", "up, down, WARNING", "going down, down, CRITICAL", "up, '', UNKNOWN"})
  void bondsAreRead(String first, String second, String condition) throws IOException {
    sys("class/net/bonding_masters", "bond0 bond1");
    sys("class/net/bond0/bonding/slaves", "");
    sys("class/net/bond1/bonding/slaves", "eth0 eth1");
    sys("class/net/eth0/bonding_slave/mii_status", first);
    sys("class/net/eth1/bonding_slave/mii_status", second);
    assertThat(text(sensors.readKernel())).startsWith("bond1 " + condition).doesNotContain("bond0");
  }

  @ParameterizedTest
  @CsvSource({"carrier, 0, WARNING", "operstate, down, WARNING", "carrier, 1, OK"})
  void aBondWithoutLinkMonitoringIsJudgedByTheCarrier(String file, String value, String condition)
      throws IOException {
    sys("class/net/bond0/bonding/slaves", "eth0 eth1");
    sys("class/net/eth0/bonding_slave/mii_status", "up");
    sys("class/net/eth1/bonding_slave/mii_status", "up");
    sys("class/net/eth1/" + file, value);
    assertThat(text(sensors.readKernel())).startsWith("bond0 " + condition);
  }

  @Test
  void internalDisksAreListedByIdentityWithoutSmartctl() throws IOException {
    sys("block/sda/device/model", "ST4000NM0035    ");
    sys("block/sda/device/wwid", "naa.5000c500a1b2c3d4");
    sys("block/nvme0n1/device/serial", "S4EWNX0N1     ");
    sys("block/drbd0/size", "8");
    sys("devices/pci0000:00/usb2/2-1/block/sdc/size", "8");
    Files.createSymbolicLink(
        root.resolve("sys/block/sdc"), Path.of("../devices/pci0000:00/usb2/2-1/block/sdc"));
    List<String> disks = List.of("S4EWNX0N1", "ST4000NM0035 naa.5000c500a1b2c3d4");
    assertThat(sensors.installedDisks()).isEqualTo(disks);
    Files.move(root.resolve("sys/block/sda"), root.resolve("sys/block/sdb"));
    assertThat(sensors.installedDisks()).isEqualTo(disks);
    sys("block/sdb/device/state", "offline");
    sys("block/nvme0n1/size", "0");
    assertThat(sensors.installedDisks()).isEmpty();
  }
}
