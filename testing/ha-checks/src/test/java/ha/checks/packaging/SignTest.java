package ha.checks.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code packaging/sign}, with a key that exists only during the test. */
@NeedsPackages
class SignTest {
  private static final String SCRIPT =
      """
      set -eu
      sign=$PWD/../../packaging/sign
      cd "$1"
      export GNUPGHOME=$PWD/gnupg LC_ALL=C
      mkdir -m 700 gnupg
      trap 'gpgconf --kill gpg-agent' EXIT
      gpg --batch --passphrase '' --quick-generate-key test@ha.invalid ed25519 sign never
      echo package >ha.deb
      sha256sum ha.deb >SHA256SUMS
      "$sign" test@ha.invalid .
      gpg --dearmor <ha.asc >ha.gpg
      gpgv --keyring ./ha.gpg SHA256SUMS.asc SHA256SUMS && echo verified
      echo changed >ha.deb
      "$sign" test@ha.invalid . || echo refused
      """;

  @Test
  void signsOnlyChecksumsThatMatchTheirFiles(@TempDir Path directory) throws IOException {
    for (String program : new String[] {"gpg", "gpgv", "gpg-agent"}) {
      Needs.that(Files.isExecutable(Path.of("/usr/bin", program)), "needs " + program);
    }
    Process shell =
        new ProcessBuilder("/bin/sh", "-c", SCRIPT, "sh", directory.toString())
            .redirectErrorStream(true)
            .start();

    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output.lines()).containsSubsequence("verified", "refused");
    assertThat(directory.resolve("SHA256SUMS.asc")).doesNotExist();
  }
}
