package ha.agents.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PauseTest {
  @Test
  void pausesGrowFrom20MillisecondsToHalfASecond() {
    Pause pause = new Pause();

    List<Long> millis = Stream.generate(pause::next).limit(20).map(Duration::toMillis).toList();

    assertThat(millis).isSorted().startsWith(20L, 30L, 45L).endsWith(500L, 500L);
  }
}
