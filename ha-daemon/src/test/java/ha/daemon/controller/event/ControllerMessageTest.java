package ha.daemon.controller.event;

import static org.assertj.core.api.Assertions.assertThat;

import ha.daemon.controller.Samples;
import ha.daemon.controller.event.ControllerMessage.CommandAccepted;
import ha.daemon.controller.event.ControllerMessage.RunOperation;
import ha.daemon.controller.event.ControllerMessage.Withdraw;
import ha.model.Term;
import ha.model.json.Json;
import org.junit.jupiter.api.Test;

/** Daemons of two versions talk while one is replaced: what goes over the links keeps its names. */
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

  /** An older leader has looked for the time itself, and knows no word for an open one. */
  @Test
  void theTimeThatAnOlderLeaderGivesCounts() {
    RunOperation run =
        new RunOperation(TERM, "7.1", Samples.operation(Samples.WEB, "start", Samples.ALICE));
    String older = Json.text(run).replace("\"timeOpen\":false,", "");

    assertThat(older).doesNotContain("timeOpen");
    assertThat(Json.read(older, ControllerMessage.class)).isEqualTo(run);
  }
}
