package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.host.libvirt.LibvirtDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ResumeConnectionTest {
  private static final String FALLBACK = "virsh --connect=test:///default resume 1234";

  @TempDir Path directory;
  private final List<String> newConnections = new ArrayList<>();

  private static CommandOutcome exited(int code, String output) {
    return new CommandOutcome.Exited(code, output, Duration.ZERO);
  }

  private boolean resume(Commands prepared, int fallbackCode) throws InterruptedException {
    Commands commands =
        (command, deadline) ->
            switch (command.arguments().getFirst()) {
              case "mkfifo" -> Calls.runner().run(command, deadline);
              case "sh" -> prepared.run(command, deadline);
              default -> {
                newConnections.add(String.join(" ", command.arguments()));
                yield exited(fallbackCode, "");
              }
            };
    Calls calls = new Calls("libvirt", "web").running(commands);
    Virsh target =
        new Virsh(
            calls.of(Operation.MIGRATE_TO),
            new LibvirtDriver("test:///default"),
            Duration.ofSeconds(5));
    ResumeConnection connection = new ResumeConnection(target, directory.resolve("pipe"));
    connection.open();
    try {
      return connection.resume("1234");
    } finally {
      connection.close();
    }
  }

  @Test
  void aWorkingConnectionNeedsNoFallback() throws Exception {
    assertThat(resume((_, _) -> exited(0, "running\n"), 1)).isTrue();
    assertThat(newConnections).isEmpty();
  }

  @Test
  void aHangingConnectionIsReplacedAfterTwoSeconds() throws Exception {
    Commands hanging =
        (_, _) -> {
          new CountDownLatch(1).await();
          return exited(1, "");
        };
    long began = System.nanoTime();

    assertThat(resume(hanging, 0)).isTrue();

    assertThat(Duration.ofNanos(System.nanoTime() - began))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    assertThat(newConnections).containsExactly(FALLBACK);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void failsIfNeitherConnectionResumesTheGuest() throws Exception {
    assertThat(resume((_, _) -> exited(0, "paused\n"), 1)).isFalse();
    assertThat(newConnections).containsExactly(FALLBACK);
  }
}
