package ha.model.message;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public final class ProblemKindTest {
  private static final NodeName BOB = new NodeName("bob");

  public record BmcTooSlow(List<NodeName> nodes, Duration latency, Optional<String> device)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("too slow");
    }
  }

  private enum Sample implements Coded {
    BMC_TOO_SLOW
  }

  @Test
  void recordsAndConstantsGiveTheirNameAsTheCode() {
    Code code = new Code("bmc-too-slow");
    assertThat(Coded.of(BmcTooSlow.class)).isEqualTo(code);
    assertThat(Sample.BMC_TOO_SLOW.code()).isEqualTo(code);
    assertThat(Json.text(code)).isEqualTo("\"bmc-too-slow\"");
  }

  @Test
  void fieldsAreTheComponentsThatHaveAValue() {
    BmcTooSlow problem =
        new BmcTooSlow(List.of(new NodeName("al"), BOB), Duration.ofSeconds(3), Optional.empty());
    assertThat(problem.fields()).isEqualTo(Map.of("nodes", "al,bob", "latency", "3s"));
  }

  @Test
  void fixesCanBePastedIntoAShell() {
    Fix confirm = Fix.hactl("fence", "confirm", BOB, "--reason", "it's off").after("if it is off");
    assertThat(Fix.text(List.of(Fix.advice("start bob"), confirm)))
        .isEqualTo("start bob; or if it is off: hactl fence confirm bob --reason 'it'\\''s off'");
  }

  @Test
  void fixesAreRecognizedByTheirArguments() {
    assertThat(Fix.hactl("fence", "confirm", BOB).isHactl("fence", "confirm")).isTrue();
    assertThat(Fix.hactl("fence").isHactl("fence", "confirm")).isFalse();
    assertThat(Fix.advice("hactl fence confirm").isHactl("fence", "confirm")).isFalse();
  }
}
