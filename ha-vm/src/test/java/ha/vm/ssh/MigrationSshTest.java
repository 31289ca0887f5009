package ha.vm.ssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentSettings;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.job.JobResult.SshIdentity;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The changes to root's SSH files. The VM lab tests the login itself. */
final class MigrationSshTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");

  @TempDir private Path home;
  private int loginStatus;

  @Test
  void aLoginThatWorksIsLeftAlone() throws Exception {
    SshIdentity own = ssh().identity();
    assertThat(own.clientKey()).isEmpty();
    ssh()
        .trust(
            List.of(own, new SshIdentity(BOB, List.of("ssh-ed25519 AAAAhost"), Optional.empty())));
    ssh().check();
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void existingLinesAreKeptAndNothingIsAddedTwice() throws Exception {
    loginStatus = 255;
    Files.writeString(
        home.resolve("ha-migration.pub"),
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEyDNcBIwen126ATZ/OVpRZTZclmOT3fhsj3ZyFuZTg/"
            + " root@alice\n");
    Path shared = Files.writeString(home.resolve("shared"), "ssh-rsa AAAAadmin without a newline");
    Files.createSymbolicLink(home.resolve("authorized_keys"), shared);
    SshIdentity own = ssh().identity();
    assertThat(own.clientKey())
        .contains(
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEyDNcBIwen126ATZ/OVpRZTZclmOT3fhsj3ZyFuZTg/");
    var peer =
        new SshIdentity(BOB, List.of("ssh-ed25519 AAAAhost"), Optional.of("ssh-ed25519 AAAAbob"));
    ssh().trust(List.of(own, peer));
    ssh().trust(List.of(own, peer));

    assertThat(Files.readAllLines(shared))
        .containsExactly(
            "ssh-rsa AAAAadmin without a newline",
            "restrict,pty,from=\"192.168.9.2\" ssh-ed25519 AAAAbob ha-migration@bob");
    assertThat(home.resolve("known_hosts")).hasContent("192.168.9.2 ssh-ed25519 AAAAhost");
    assertThat(Files.readString(home.resolve("config"))).containsOnlyOnce("Host 192.168.9.2\n");
    assertThatThrownBy(ssh()::check)
        .hasMessageContaining("root cannot log in to bob at 192.168.9.2");
  }

  @Test
  void aNewKeyOfThePeerRevokesItsOldKey() throws Exception {
    String others =
        """
        ssh-rsa AAAAadmin Jürgen ha-migration@bob
        restrict,pty,from="192.168.9.3" ssh-ed25519 AAAAcarol ha-migration@carol
        """;
    String bob = "restrict,pty,from=\"192.168.9.2\" ssh-ed25519 %s ha-migration@bob\n";
    Path shared =
        Files.writeString(home.resolve("shared"), bob.formatted("AAAAold") + others, ISO_8859_1);
    Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rw-r-----"));
    Path link = Files.createSymbolicLink(home.resolve("authorized_keys"), shared);

    var peer = new SshIdentity(BOB, List.of(), Optional.of("ssh-ed25519 AAAAnew"));
    ssh().trust(List.of(ssh().identity(), peer));

    assertThat(Files.readString(shared, ISO_8859_1)).isEqualTo(others + bob.formatted("AAAAnew"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(shared)))
        .isEqualTo("rw-r-----");
    assertThat(link).isSymbolicLink();
    assertThat(home.toFile().list()).containsExactlyInAnyOrder("shared", "authorized_keys");
  }

  private MigrationSsh ssh() {
    return new MigrationSsh(
        new StorageTools(new LocalStorageHost(this::run, "")),
        new MigrationSsh.SshEnd(ALICE, "192.168.9.1"),
        new MigrationSsh.SshEnd(BOB, "192.168.9.2"),
        home + "/");
  }

  private CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException {
    return List.of("ssh", "sync").contains(command.arguments().getFirst())
        ? new CommandOutcome.Exited(
            command.arguments().contains("ssh") ? loginStatus : 0, "", Duration.ZERO)
        : AgentSettings.nowhere().commands().run(command, deadline);
  }
}
