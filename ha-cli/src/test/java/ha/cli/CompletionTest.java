package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests command completion in a real bash. */
class CompletionTest extends CommandTest {
  /** {@code hactl} is a shell function that records its arguments and prints a file. */
  private static final String COMPLETE =
      """
      hactl() { echo "$HACTL_ANSWER $*" >asked; cat names; }
      . ./script
      COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMPREPLY=()
      _hactl hactl "${COMP_WORDS[COMP_CWORD]}" ''
      echo "${COMPREPLY[@]}"
      """;

  private String offered(String... words) throws IOException, InterruptedException {
    Files.writeString(directory().resolve("script"), run().hactl("completion", "bash").out());
    Files.writeString(directory().resolve("names"), run().hactl("completion", "names").out());
    ProcessBuilder bash = new ProcessBuilder("bash", "-uc", COMPLETE, "bash");
    bash.command().addAll(List.of(words));
    Process process = bash.directory(directory().toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output.strip();
  }

  @Test
  void namesAreThoseOfTheCluster() throws Exception {
    assertThat(offered("hactl", "migrate", "")).contains("web").doesNotContain("alice", "status");
    assertThat(offered("hactl", "migrate", "web", "--to", "a")).isEqualTo("alice");
    assertThat(offered("hactl", "migrate", "web", "--to", "=", "a")).isEqualTo("alice");
    assertThat(offered("hactl", "maintenance", "on", "")).contains("web", "alice");
    assertThat(offered("hactl", "migrate", "web", "")).isEmpty();
    assertThat(offered("hactl", "--socket", "/a b", "standby", "b")).isEqualTo("bob");
    assertThat(directory().resolve("asked")).hasContent("1s --socket /a b completion names");
  }

  @Test
  void withoutADaemonThereIsSilence() throws Exception {
    daemon().close();

    assertThat(offered("hactl", "migrate", "")).isEmpty();
  }

  @Test
  void wordsAreThoseOfTheCommands() throws Exception {
    assertThat(offered("hactl", "mi")).isEqualTo("migrate");
    assertThat(offered("hactl", "-o", "json", "fence", "disk", "")).isEqualTo("create list clear");
    assertThat(offered("hactl", "fence", "now", "--of")).isEqualTo("--off");
    assertThat(offered("hactl", "status", "-o", "")).isEqualTo("text wide json");
    assertThat(offered("hactl", "maintenance", "")).isEqualTo("on off");
    assertThat(offered("hactl", "help", "co")).isEqualTo("console config completion");
    assertThat(offered("hactl", "agents", "test", "-p", "connect-t")).isEqualTo("connect-timeout=");
  }

  @Test
  void filesAreOfferedWhereOneIsMeant() throws Exception {
    Files.writeString(directory().resolve("my cluster.yaml"), "");

    assertThat(offered("hactl", "apply", "my")).isEqualTo("my cluster.yaml");
  }
}
