package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.system.FileOwner;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Root does not run a Java that it found by searching if another user can change it. */
@NeedsRoot
class FindJavaTest {
  /** No real Java is new enough, so only the one below HOME can be chosen. */
  private static final String SEARCH =
      """
      . ../bin/lib/find-java.sh
      umask 022
      cd && mkdir -p .jdks/j/bin .jdks/j/lib && cd .jdks/j
      echo 'JAVA_VERSION="999"' >release
      touch bin/java lib/libjvm.so && chmod 755 bin/java
      eval "$1"
      find_java 999 && echo "found $java_home"
      """;

  @TempDir private Path home;

  @BeforeEach
  void requireRoot() throws IOException {
    Needs.that(FileOwner.processUser() == 0, "needs root");
  }

  private String searchAfter(String change) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", SEARCH, "sh", change);
    shell.environment().put("HOME", home.toString());
    Process process = shell.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void aJavaThatOnlyRootCanChangeIsUsed() throws IOException {
    assertThat(searchAfter("true")).isEqualTo("found " + home + "/.jdks/j\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"chown 1234 bin/java", "chmod g+w lib/libjvm.so", "chown 1234 .."})
  void aJavaThatAnotherUserCanChangeIsSkipped(String change) throws IOException {
    assertThat(searchAfter(change)).startsWith("No Java 999").contains("another user can change");
  }
}
