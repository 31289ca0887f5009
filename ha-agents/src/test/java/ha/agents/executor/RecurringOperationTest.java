package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.MonoTime;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecurringOperationTest {
  /** The run was due at 20 s, and its interval is 10 s. */
  @ParameterizedTest
  @CsvSource({"libvirt, 23, 30", "xen, 21, 30", "drbd, 24, 30", "drbd, 29, 39", "dummy, 23, 33"})
  void monitorsThatShareAQueryStayInTheirRoundUnlessTheyAreSlow(String agent, int end, int next) {
    RecurringOperation monitor =
        new RecurringOperation(
            new PlainOrders(agent, Map.of()).of("1", 1, "monitor", "web", Duration.ofSeconds(10)));
    monitor.schedule(second(10));
    monitor.comesNow();
    monitor.schedule(second(end));
    assertThat(monitor.next()).contains(second(next));
  }

  private static MonoTime second(int second) {
    return new MonoTime(Duration.ofSeconds(second).toNanos());
  }
}
