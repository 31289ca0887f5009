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

/** Compiles the module with the smallest policy that has the names which Fedora's policy uses. */
@NeedsPackages
final class SelinuxModuleTest {
  private static final String MODULE = "../../packaging/drbd/ha.cil";
  private static final String BASE =
      """
      (class sock_file (getattr write)) (class unix_stream_socket (connectto))
      (classorder (sock_file unix_stream_socket))
      (sensitivity s0) (sensitivityorder (s0))
      (type kernel_t) (type var_run_t) (type unconfined_service_t)
      (user system_u) (role system_r) (userrole system_u system_r) (roletype system_r kernel_t)
      (userlevel system_u (s0)) (userrange system_u ((s0) (s0)))
      (sid kernel) (sidorder (kernel)) (sidcontext kernel (system_u system_r kernel_t ((s0) (s0))))
      (allow kernel_t var_run_t (sock_file (getattr)))
      """;

  private final Path directory;

  SelinuxModuleTest(@TempDir Path directory) {
    this.directory = directory;
  }

  /** An optional block with a wrong name compiles too, but then violates no neverallow rule. */
  @Test
  void itLetsDrbdConnectToTheDaemon() throws IOException {
    String drbd = "(type drbd_t) ";
    assertThat(errors(drbd)).isEmpty();
    assertThat(errors(drbd + "(neverallow drbd_t var_run_t (sock_file (write)))"))
        .contains("neverallow check failed");
    assertThat(errors(drbd + "(neverallow drbd_t unconfined_service_t (unix_stream_socket (all)))"))
        .contains("neverallow check failed");
  }

  @Test
  void itCanBeInstalledWithoutDrbd() throws IOException {
    assertThat(errors("")).isEmpty();
  }

  private String errors(String rules) throws IOException {
    Needs.file("/usr/bin/secilc", "secilc");
    Path base = Files.writeString(directory.resolve("base.cil"), BASE + rules);
    Process compiler =
        new ProcessBuilder(
                "/usr/bin/secilc",
                "--output=" + directory.resolve("policy"),
                "--filecontext=" + directory.resolve("contexts"),
                base.toString(),
                MODULE)
            .redirectErrorStream(true)
            .start();
    return new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
