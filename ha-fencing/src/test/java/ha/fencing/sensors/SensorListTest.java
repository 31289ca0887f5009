package ha.fencing.sensors;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.BmcSensors;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SensorListTest {
  @Test
  void limitsKeepTheFaultAndNamesCountEmptySlots() {
    SensorList list = new SensorList();
    String name = "\n" + "x".repeat(500);
    list.add(Component.FAN, name, Optional.empty());
    for (int i = 0; i < 200; i++) {
      list.add(Component.FAN, name, Optional.of(new SensorState(Condition.OK, "")));
    }
    list.add(Component.FAN, name, Optional.of(new SensorState(Condition.WARNING, "")));
    assertThat(SensorAssertions.lines(list.result()))
        .hasSize(BmcSensors.MAX_READINGS)
        .doesNotHaveDuplicates()
        .startsWith("x".repeat(48) + " #202 WARNING");
  }
}
