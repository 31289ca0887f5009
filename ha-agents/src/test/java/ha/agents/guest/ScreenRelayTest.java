package ha.agents.guest;

import static org.assertj.core.api.Assertions.assertThat;

import ha.posix.PtyProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ScreenRelayTest {
  @Test
  void anErrorAfterTheGreetingDoesNotCorruptTheStream() throws IOException {
    assertThat(output("printf 'RFB 003.008\\n\\0'; echo 'socat[248] E Broken pipe' >&2; exit 1"))
        .isEqualTo("RFB 003.008\n\0");
  }

  @Test
  void theReasonForAFailedConnectionIsPrinted() throws IOException {
    assertThat(output("echo 'Connection refused' >&2; exit 1")).isEqualTo("Connection refused\n");
  }

  @Test
  void inputReachesTheRelayUnchanged() throws IOException {
    assertThat(output("printf R; head -c 3", "\3\r\0")).isEqualTo("R\3\r\0");
  }

  private static String output(String script) throws IOException {
    return output(script, "");
  }

  /** Sends the input after the first output, as a VNC client does. */
  private static String output(String script, String input) throws IOException {
    StringBuilder all = new StringBuilder();
    try (PtyProcess relay =
        PtyProcess.start(
            ScreenRelay.onTerminal(List.of("sh", "-c", script)), Map.of("PATH", "/usr/bin:/bin"))) {
      Duration poll = Duration.ofSeconds(1);
      for (Optional<byte[]> next = relay.read(poll); next.isPresent(); next = relay.read(poll)) {
        if (all.isEmpty() && next.get().length > 0) {
          relay.write(input.getBytes(StandardCharsets.UTF_8));
        }
        all.append(new String(next.get(), StandardCharsets.UTF_8));
      }
    }
    return all.toString();
  }
}
