package ha.daemon.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WorkThreadTest {
  private final List<Throwable> broken = new CopyOnWriteArrayList<>();
  private final WorkThread thread =
      new WorkThread(Thread.ofPlatform().daemon().factory(), broken::add);

  /** Otherwise, a lost agent request would stay in flight forever. */
  @Test
  void reportsAnUnexpectedException() {
    IllegalStateException bug = new IllegalStateException("a bug");
    thread.execute(() -> {
      throw bug;
    });
    assertThat(thread.finish(Duration.ofSeconds(30))).isTrue();
    assertThat(broken).containsExactly(bug);
  }
}
