package ha.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.Samples;
import ha.model.Term;
import ha.model.json.Json;
import org.junit.jupiter.api.Test;

final class InFlightTest {
  /** A leader of an older version reads these fields. */
  @Test
  void saysBesideTheActionWhatItIs() {
    InFlight start =
        new InFlight(
            "7", new Term(3), Samples.EPOCH, Samples.operation(Samples.WEB, "start", Samples.BOB));
    String json = Json.text(start);

    assertThat(json)
        .startsWith("{\"operationId\":\"7\",\"term\":3,")
        .endsWith(
            "},\"agent\":{\"standard\":\"ha\",\"provider\":null,\"type\":\"dummy\"},"
                + "\"interval\":\"PT0S\",\"operation\":\"start\",\"resource\":\"web\"}");
    assertThat(Json.read(json, InFlight.class)).isEqualTo(start);
  }
}
