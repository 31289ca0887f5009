package ha.agents.guest;

import static org.assertj.core.api.Assertions.assertThat;

import ha.posix.ProgramFiles;
import ha.posix.PtyProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /** The lines are from {@code info vnc} of QEMU 7.2. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ":/var/run/xen/vnc-1 (unix)|UNIX-CONNECT:/var/run/xen/vnc-1",
        "127.0.0.1:5901 (ipv4)|TCP:127.0.0.1:5901,nodelay"
      })
  void aXenScreenIsReachedWhereQemuListens(String server, String address, @TempDir Path tools)
      throws Exception {
    ProgramFiles.write(
        tools.resolve("xl"), "rwxr-xr-x", "#!/bin/sh\necho '  Server: " + server + "'\n");
    ProgramFiles.write(tools.resolve("socat"), "rwxr-xr-x", "#!/bin/sh\nprintf %s \"$2\"\n");
    ProcessBuilder relay = new ProcessBuilder(ScreenRelay.xen("web"));
    relay.environment().put("PATH", tools + ":/usr/bin:/bin");
    assertThat(relay.start().getInputStream()).hasContent(address);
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
