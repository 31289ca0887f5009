package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.ShutdownResult;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ShutdownCommandTest extends CommandTest {
  @Test
  void needsTheOptionAndAConfirmation() {
    assertThat(run().hactl("shutdown", "--yes").code()).isEqualTo(ExitCode.USAGE);
    Run unconfirmed = run().hactl("shutdown", "--all");
    assertThat(unconfirmed.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(unconfirmed.out()).contains("powers off the nodes");
    assertThat(orders()).isEmpty();
  }

  @Test
  void reportsTheResultThatTheDaemonLeft() throws IOException {
    new ShutdownResult(false, "not stopped: web").write(daemon().socket());
    clusterIs(Samples.maintenance());
    Run run = run().hactl("shutdown", "--all", "--deadline", "3m", "--yes", "--reason", "UPS");
    assertThat(orders())
        .containsExactly(new Order.ShutdownOrder(Duration.ofMinutes(3), true, "UPS"));
    assertThat(run.out())
        .contains("does not stop resources that are in maintenance", "✖ not stopped: web");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void waitsForAnElection() {
    AtomicBoolean elected = new AtomicBoolean();
    daemon()
        .on(
            Endpoints.STATUS,
            _ -> elected.getAndSet(true) ? Samples.healthy() : Samples.noQuorum());
    Run run = run().hactl("shutdown", "--all", "--no-poweroff", "--no-wait", "--yes");
    assertThat(orders()).containsExactly(new Order.ShutdownOrder(Duration.ofMinutes(5), false, ""));
    assertThat(run.out()).isEqualTo("✔ accepted\n");
  }
}
