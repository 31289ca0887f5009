package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DailyCommandsTest {
  /** One that ends early leaves out of the start-up cache what it would have needed. */
  @Test
  void eachComesToItsEnd() throws IOException {
    assertThat(DailyCommands.run(List.of())).containsOnly(ExitCode.OK);
  }
}
