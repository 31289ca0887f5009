package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.cli.ExitCode;
import ha.daemon.alert.EximServer;
import ha.testing.NeedsPackages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code hactl alerts setup} with real daemons and a real mail server. */
@NeedsPackages
class MailSetupTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  @Test
  void theSurvivorSendsMailAfterAMistakenSecondSetup(TestCluster cluster, @TempDir Path directory)
      throws Exception {
    try (EximServer exim = new EximServer(Files.createDirectory(directory.resolve("exim")))) {
      TestNode leader = cluster.node(cluster.leader());
      String other = cluster.other(leader.name()).name();
      Path ca = directory.resolve("with-key.pem");
      Files.writeString(
          ca, Files.readString(exim.ca().resolveSibling("ca.key")) + Files.readString(exim.ca()));
      String[] setup =
          "alerts setup --to ops@example.test --smtp %s --user %s --ca-file %s"
              .formatted(exim.address(EximServer.Port.SUBMISSION), EximServer.USER, ca)
              .split(" ");

      Tool.Result first = cluster.hactlTyping(EximServer.PASSWORD + "\n", other, setup);
      assertThat(first.exitCode()).as(first.said()).isEqualTo(ExitCode.OK);
      assertThat(first.said()).contains(leader.name(), other, "250 OK id=");
      assertThat(exim.count()).isEqualTo(2);
      TestCluster.await(
          "the test counts", () -> cluster.hactl(other, "alerts").said().contains("ago from"));
      try (Stream<Path> files = Files.list(cluster.site().password(other).resolveSibling("."))) {
        assertThat(files.filter(file -> file.toString().endsWith(".pem")))
            .singleElement()
            .satisfies(file -> assertThat(file).hasSameTextualContentAs(exim.ca()));
      }

      Tool.Result wrong = cluster.hactlTyping("canary-wrong\n", other, setup);
      assertThat(wrong.exitCode()).isEqualTo(ExitCode.REFUSED);
      assertThat(wrong.said()).contains("mail-test-failed", "535");
      Tool.Result test = cluster.hactl(other, "alerts", "test");
      assertThat(test.exitCode()).as(test.said()).isEqualTo(ExitCode.OK);
      assertThat(test.said()).contains("250 OK id=");

      long tests = exim.count();
      leader.staysOff(true);
      leader.killDaemon();
      TestCluster.await("the failure is mailed", () -> exim.count() > tests);
      assertThat(cluster.site().logs() + cluster.historyText(other)).doesNotContain("canary");
    }
  }
}
