package ha.fencing.ipmi;

import static ha.fencing.TestTime.await;
import static ha.fencing.TestTime.generous;
import static ha.fencing.sensors.SensorAssertions.assertFailed;
import static ha.fencing.sensors.SensorAssertions.assertFollowsFaults;
import static ha.fencing.sensors.SensorAssertions.lines;
import static ha.fencing.sensors.SensorAssertions.read;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.BmcSensors;
import ha.fencing.Programs;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.SimulatedSensors.Part;
import ha.fencing.sensors.SensorState;
import ha.model.hardware.SensorReading.Component;
import ha.testing.NeedsPackages;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpmiSensorsTest {
  /** Sensor 7 on LUN 1, "CPU": two's complement, M = 5, B = -3, exponents -1 and 1. */
  private static final String TEMPERATURE =
      "000051012e"
          + "200107"
          + "030101440101"
          + "000000003f3f"
          + "80010000"
          + "0500fdc000f1"
          + "00".repeat(17)
          + "c3435055";

  /** Sensors 8 and 9, "PS", which share a compact record. */
  private static final String SUPPLIES =
      "000051021d"
          + "200008"
          + "0a010140086f"
          + "000000007f00"
          + "c0000002"
          + "00".repeat(7)
          + "c25053";

  private final Path directory;
  private final Rig rig;

  IpmiSensorsTest(@TempDir Path directory) {
    this.directory = directory;
    this.rig = new Rig(directory);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void faultsAreReportedAndRecordsAreCached() {
    IpmiDevice device = rig.device();
    assertThat(lines(read(device))).hasSize(4);
    int firstRead = rig.bmc.sensorRequests();
    assertFollowsFaults(device, rig.bmc.sensors);
    assertThat(rig.bmc.sensorRequests() - firstRead)
        .as("three more reads")
        .isLessThan(2 * firstRead);
  }

  @Test
  void expectedFailuresAreValues() {
    rig.power.powerOff();
    assertThat(read(rig.device())).isEqualTo(new BmcSensors.PoweredOff());
    rig.faults(BmcFaults.of(f -> f.wrongPassword = true));
    assertFailed(read(rig.device()), Cause.BAD_PASSWORD);
    rig.faults(BmcFaults.of(f -> f.sessionLimit = 0));
    assertFailed(read(rig.device()), Cause.BUSY);
    assertThat(rig.bmc.sensorRequests()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHangingReadGivesUpTheOnlySession(boolean interrupt) throws Exception {
    rig.faults(
        BmcFaults.of(f -> {
          f.sessionLimit = 1;
          f.sensorsHang = true;
        }));
    FutureTask<BmcSensors.Result> slow = new FutureTask<>(() -> read(rig.device()));
    Thread thread = Thread.startVirtualThread(slow);
    await().until(() -> rig.bmc.sensorRequests() > 0);
    if (interrupt) {
      thread.interrupt();
      thread.join();
    }
    // An abandoned session would outlast the fence's timeout.
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertFailed(slow.get(), Cause.CANCELLED);
  }

  @Test
  void noReadStartsDuringAFence() {
    FenceResult result =
        rig.device()
            .off(
                Rig.TARGET,
                generous(),
                () -> {
                  assertFailed(read(rig.device()), Cause.CANCELLED);
                  return true;
                });
    assertThat(result.cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.sensorRequests()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "0x6f, 00c000, absent", "0x6f, 00c005, WARNING", "0x6f, 00c009, CRITICAL",
        "0x6f, 008003, absent",
    "0x6f, 00e003, UNKNOWN", "0x6f, 00, UNKNOWN", "0x01, 00c0c1, WARNING", "0x0b, 00c004, WARNING",
    "0x0b, 00c008, CRITICAL", "0x0a, 00c001, OK", "0x0a, 00c010, CRITICAL", "0x07, 00c004, CRITICAL"
  })
  void stateBitsAreInterpreted(int readingType, String response, String expected) {
    SensorRecord sensor =
        new SensorRecord(Component.POWER_SUPPLY, "PS", 0, 1, 8, readingType, Optional.empty());
    Optional<SensorState> state = SensorBits.decode(sensor, HexFormat.of().parseHex(response));
    assertThat(state.map(s -> s.condition().name()).orElse("absent")).isEqualTo(expected);
  }

  private String ipmitool(int port) throws Exception {
    Programs.need("ipmitool", "ipmitool");
    String command =
        "ipmitool -I lanplus -C 3 -H 127.0.0.1 -p %d -U admin -f %s sdr elist"
            .formatted(port, rig.passwordFile);
    return Programs.run("", command.split(" ", -1)).output();
  }

  @Test
  @NeedsPackages
  void ipmitoolReadsTheSimulatedSensors() throws Exception {
    rig.bmc.sensors.fail(Part.POWER_SUPPLY_2);
    rig.bmc.sensors.fail(Part.TEMPERATURE);
    assertThat(ipmitool(rig.bmc.port()))
        .containsPattern("PSU 1 .* Presence detected\n")
        .containsPattern("PSU 2 .* Failure detected")
        .containsPattern("Fan 1 .* ok .* 6000 RPM")
        .containsPattern("Inlet Temp .* ucr .* 55 degrees C")
        .contains("Redundancy Lost");
  }

  @Test
  @NeedsPackages
  void theClientAndIpmitoolAgreeOnIpmiSim() throws Exception {
    Programs.need("ipmi_sim", "openipmi");
    String emulation =
        """
        main_sdr_add 0x20%s
        main_sdr_add 0x20%s
        sensor_add 0x20 1 7 0x01 0x01
        sensor_set_threshold 0x20 1 7 readable 111000 120 110 100 0 0 0
        sensor_set_value 0x20 1 7 105 0
        sensor_add 0x20 0 8 0x08 0x6f
        sensor_set_bit 0x20 0 8 3 1 0
        sensor_add 0x20 0 9 0x08 0x6f
        sensor_set_bit 0x20 0 9 0 1 0
        """
            .formatted(TEMPERATURE.replaceAll("..", " 0x$0"), SUPPLIES.replaceAll("..", " 0x$0"));
    for (String sensor : List.of("1 7", "0 8", "0 9")) {
      emulation +=
          "sensor_set_event_support 0x20 "
              + sensor
              + " enable scanning per-state"
              + " 000000000000000".repeat(4)
              + "\n";
    }
    try (IpmiSim sim = IpmiSim.withSensors(directory.resolve("sim"), rig.power, emulation)) {
      assertThat(ipmitool(sim.port()))
          .containsPattern("CPU .* unc .* 49.50 degrees C")
          .contains("AC lost");
      IpmiDevice device =
          rig.device(IpmiSettings.of("127.0.0.1", sim.port(), "admin", rig.passwordFile));
      assertThat(lines(read(device)))
          .containsExactly("PS CRITICAL", "CPU WARNING 49.5", "PS #2 OK");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, PS1 Fan Fail, 2, WARNING",
    "3, PS1 Fan Fail, 1, OK",
    "3, Fan1 Present, 2, absent",
    "5, P1 VRD Hot, 2, WARNING",
    "5, P1 VRD Hot, 1, OK"
  })
  void faultFlagsAreRead(int readingType, String name, byte bits, String expected) {
    var sensor = new SensorRecord(Component.FAN, name, 0, 1, 4, readingType, Optional.empty());
    Optional<SensorState> state = SensorBits.decode(sensor, new byte[] {0, (byte) 0xc0, bits});
    assertThat(state.map(s -> s.condition().name()).orElse("absent")).isEqualTo(expected);
  }

  @Test
  void aSupplyWithoutANumberIsNamedAfterItsEntity() {
    String second =
        SUPPLIES
            .replace("0a0101", "0a0201")
            .replace("c0000002", "c0000001")
            .replace("c25053", "c6537461747573");
    assertThat(SensorRecord.parse(HexFormat.of().parseHex(second)))
        .map(SensorRecord::name)
        .containsExactly("PSU 2 Status");
  }
}
