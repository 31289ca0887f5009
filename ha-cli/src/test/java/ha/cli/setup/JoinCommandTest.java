package ha.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.setup.SetupFailure;
import org.junit.jupiter.api.Test;

/** The sources of the join code. */
class JoinCommandTest {
  @Test
  void theCodeComesFromTheArgumentOrFromStandardInput() throws SetupFailure {
    assertThat(JoinCommand.code("abc1", false, _ -> "unread")).isEqualTo("abc1");
    assertThat(JoinCommand.code("-", false, _ -> "abc2")).isEqualTo("abc2");
    assertThat(JoinCommand.code("-", true, _ -> "hactl join abc3")).isEqualTo("abc3");
    assertThat(JoinCommand.code("-", true, _ -> " Code: abc4 ")).isEqualTo("abc4");
  }

  @Test
  void emptyInputIsReported() {
    assertThatThrownBy(() -> JoinCommand.code("-", false, _ -> "")).hasMessage("no code was given");
  }
}
