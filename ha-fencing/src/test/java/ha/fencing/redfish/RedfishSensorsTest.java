package ha.fencing.redfish;

import static ha.fencing.TestTime.await;
import static ha.fencing.sensors.SensorAssertions.assertFailed;
import static ha.fencing.sensors.SensorAssertions.assertFollowsFaults;
import static ha.fencing.sensors.SensorAssertions.lines;
import static ha.fencing.sensors.SensorAssertions.read;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import ha.fencing.redfish.sim.RedfishQuirk;
import ha.model.json.Json;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RedfishSensorsTest extends RedfishFixture {
  private BmcSensors sensors() {
    return (BmcSensors) device();
  }

  @Test
  void powerAndThermalAreRead() {
    assertFollowsFaults(sensors(), bmc.sensors);
    assertThat(bmc.sensorRequests()).as("two for each of three reads").isEqualTo(6);
  }

  @Test
  void subsystemsAreRead() {
    enable(RedfishQuirk.SUBSYSTEMS_ONLY);
    assertFollowsFaults(sensors(), bmc.sensors);
  }

  @Test
  void onlyTheChassisOfTheNodesSystemIsRead() {
    bmc.behavior.systemFilter = text -> text.replace("Chassis/1", "Chassis/2");
    assertThat(lines(read(sensors()))).isEmpty();
    enable(RedfishQuirk.SECOND_SYSTEM);
    assertFailed(read(sensors()), Cause.BAD_CONFIGURATION);
    assertThat(bmc.sensorRequests()).isZero();
  }

  @Test
  void aPowerOffBeforeOrDuringTheReadGivesNoReadings() {
    bmc.behavior.systemFilter =
        text -> {
          power.powerOff();
          return text;
        };
    assertThat(read(sensors())).isEqualTo(new BmcSensors.PoweredOff());
    assertThat(read(sensors())).isEqualTo(new BmcSensors.PoweredOff());
    assertThat(bmc.sensorRequests()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSlowReadGivesUpTheOnlySession(boolean interrupt) throws Exception {
    enable(RedfishQuirk.SESSIONS_ONLY, RedfishQuirk.SINGLE_SESSION);
    bmc.behavior.sensorTime = LONG;
    FutureTask<BmcSensors.Result> slow = new FutureTask<>(() -> read(sensors()));
    Thread thread = Thread.startVirtualThread(slow);
    await().until(() -> bmc.sensorRequests() == 1);
    assertFailed(read(sensors()), Cause.BUSY);
    if (interrupt) {
      thread.interrupt();
      // The request itself would time out after 10 s.
      await().atMost(Duration.ofSeconds(8)).until(() -> bmc.openSessions() == 0);
    } else {
      assertResult(off(device(), LONG), Cause.OFF_CONFIRMED, "confirmed");
    }
    assertFailed(slow.get(), Cause.CANCELLED);
    assertThat(bmc.sensorRequests()).isOne();
  }

  @Test
  void aChassisThatLinksToTheSystemIsRead() {
    bmc.behavior.systemFilter = text -> text.replace("Chassis/1", "Chassis/2");
    enable(RedfishQuirk.CHASSIS_LINKS_TO_SYSTEM);
    assertFollowsFaults(sensors(), bmc.sensors);
  }

  @Test
  void suppliesOfAnIloAreNamedAfterTheirBay() {
    String json = "{\"Name\":\"HpeServerPowerSupply\",\"Oem\":{\"Hpe\":{\"BayNumber\":2}}}";
    assertThat(RedfishSensors.name(Json.read(json, JsonNode.class)))
        .isEqualTo("HpeServerPowerSupply bay 2");
  }
}
