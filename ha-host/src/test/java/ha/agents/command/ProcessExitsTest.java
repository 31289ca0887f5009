package ha.agents.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class ProcessExitsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<String> reported = new CopyOnWriteArrayList<>();

  @Test
  void reportsEachExitToItsOwnListeners() throws Exception {
    Process first = new ProcessBuilder("cat").start();
    Process second = new ProcessBuilder("cat").start();
    try {
      ProcessExits.afterExit(first.pid(), () -> reported.add("first"));
      ProcessExits.afterExit(second.pid(), () -> reported.add("second"));
      ProcessExits.afterExit(second.pid(), () -> reported.add("second"));
      second.destroy();
      await().atMost(PATIENCE).until(() -> reported.size() >= 2);
      assertThat(reported).containsExactly("second", "second");
    } finally {
      first.destroy();
      second.destroy();
    }
    await().atMost(PATIENCE).until(() -> reported.contains("first"));
  }

  @Test
  void reportsAProcessThatHasAlreadyExited() throws Exception {
    Process process = new ProcessBuilder("true").start();
    process.waitFor();
    ProcessExits.afterExit(process.pid(), () -> reported.add("gone"));
    await().atMost(PATIENCE).until(() -> reported.contains("gone"));
  }
}
