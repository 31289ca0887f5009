package ha.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.sensors.SensorState;
import ha.model.hardware.SensorReading.Component;
import ha.model.json.Json;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** With tag 0, an IPMI sensor reading followed by its record. With tag 1, a Redfish sensor. */
final class SensorTarget implements FuzzTarget {
  private static final int READING_LENGTH = 3;

  private final HiddenMethod parse;
  private final HiddenMethod decode;
  private final HiddenMethod redfish;

  SensorTarget() throws ReflectiveOperationException {
    String sensor = "ha.fencing.ipmi.SensorRecord";
    parse = HiddenMethod.of(sensor, "parse", byte[].class);
    decode =
        HiddenMethod.of(
            "ha.fencing.ipmi.SensorBits", "decode", Class.forName(sensor), byte[].class);
    redfish =
        HiddenMethod.of(
            "ha.fencing.redfish.RedfishSensors", "state", Component.class, JsonNode.class);
  }

  @Override
  public List<byte[]> seeds() {
    String full =
        "16c008000051012c200107030101440101000000003f3f800100000500fdc000f1" + "00".repeat(17);
    String compact = "00c003000051021c2000080a010140086f000000007f00c0000002" + "00".repeat(7);
    return List.of(
        Tagged.of(0, HexFormat.of().parseHex(full + "c154")),
        Tagged.of(0, HexFormat.of().parseHex(compact + "c150")),
        Tagged.of(1, "{\"Reading\":2.25e1,\"Status\":{\"State\":\"Enabled\",\"Health\":\"OK\"}}"));
  }

  @Override
  public boolean accepts(byte[] input) throws Exception {
    byte[] body = Tagged.body(input);
    if (Tagged.tag(input, 2) == 1) {
      JsonNode json;
      try {
        json = Json.read(body, JsonNode.class);
      } catch (IllegalArgumentException e) {
        return false;
      }
      return hasState(redfish.call(Component.TEMPERATURE, json));
    }
    Object sdr = Arrays.copyOfRange(body, Math.min(READING_LENGTH, body.length), body.length);
    boolean accepted = false;
    for (Object sensor : (List<?>) parse.call(sdr)) {
      for (int length = 0; length <= READING_LENGTH; length++) {
        accepted |= hasState(decode.call(sensor, Arrays.copyOf(body, length)));
      }
    }
    return accepted;
  }

  private static boolean hasState(Object result) {
    Optional<SensorState> state = ((Optional<?>) result).map(SensorState.class::cast);
    state.flatMap(SensorState::celsius).ifPresent(value -> assertThat(value).isFinite());
    return state.isPresent();
  }
}
