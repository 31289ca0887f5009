package ha.core.controller.event;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.Samples;
import ha.core.controller.event.ControllerMessage.CommandAccepted;
import ha.core.controller.event.ControllerMessage.RunOperation;
import ha.core.controller.event.ControllerMessage.Withdraw;
import ha.model.Term;
import ha.model.json.Json;
import org.junit.jupiter.api.Test;

/** Field names on the wire must not change, because versions are mixed during an upgrade. */
final class ControllerMessageTest {
  private static final Term TERM = new Term(7);

  @Test
  void commandsKeepTheirNamesOnTheWire() {
    String accepted = Json.text(new CommandAccepted(TERM, "7.1"));
    assertThat(accepted).isEqualTo("{\"type\":\"OrderAccepted\",\"term\":7,\"orderId\":\"7.1\"}");
    assertThat(Json.read(accepted, ControllerMessage.class))
        .isEqualTo(new CommandAccepted(TERM, "7.1"));

    RunOperation run =
        new RunOperation(TERM, "7.1", Samples.operation(Samples.WEB, "start", Samples.ALICE));
    Withdraw withdraw = new Withdraw(TERM, "7.2", run);
    String text = Json.text(withdraw);
    assertThat(text)
        .startsWith("{\"type\":\"Withdraw\",\"term\":7,\"orderId\":\"7.2\",\"order\":{")
        .contains("\"orderId\":\"7.1\"");
    assertThat(Json.read(text, ControllerMessage.class)).isEqualTo(withdraw);
  }

  /** An older leader determines the timeout itself, and does not send {@code timeOpen}. */
  @Test
  void theTimeThatAnOlderLeaderGivesCounts() {
    RunOperation run =
        new RunOperation(TERM, "7.1", Samples.operation(Samples.WEB, "start", Samples.ALICE));
    String older = Json.text(run).replace("\"timeOpen\":false,", "");

    assertThat(older).doesNotContain("timeOpen");
    assertThat(Json.read(older, ControllerMessage.class)).isEqualTo(run);
  }
}
