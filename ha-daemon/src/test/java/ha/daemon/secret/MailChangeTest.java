package ha.daemon.secret;

import static ha.daemon.secret.Wires.ALICE;
import static ha.daemon.secret.Wires.BOB;
import static ha.daemon.secret.Wires.CAROL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.MailSetup;
import ha.api.MailTested;
import ha.api.Refusal;
import ha.daemon.alert.EximServer;
import ha.daemon.alert.MailTrials;
import ha.membership.links.KeyFile;
import ha.membership.links.KeyStore;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer;
import ha.model.snapshot.Standing;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes set up mail through a real server. */
@NeedsPackages
class MailChangeTest {
  private final Wires wires = new Wires();
  @TempDir private Path directory;
  private EximServer exim;

  @BeforeEach
  void start() throws Exception {
    exim = new EximServer(Files.createDirectory(directory.resolve("exim")));
    for (NodeName node : Wires.ALL) {
      MailTrials trials = new MailTrials(node, directory.resolve(node.value()));
      Path key = directory.resolve(node + ".key");
      KeyFile.create(key);
      KeyStore store = new KeyStore(key, Optional.empty());
      LocalClusterKeys keys = new LocalClusterKeys(store, store.read(), _ -> {});
      wires.calls.put(
          node, new SecretCalls(node, keys, KeyChangeTest.NO_DEVICES, trials, wires::carry));
    }
  }

  @AfterEach
  void stop() {
    exim.close();
  }

  private AlertDefinition.BySmtp mail(Optional<String> passwordFile) throws IOException {
    MailServer server =
        MailServer.parse(exim.address(EximServer.Port.SUBMISSION), Optional.empty()).orElseThrow();
    return new AlertDefinition.BySmtp(
        List.of("ops@example.test"),
        Optional.empty(),
        server,
        Optional.of(EximServer.USER),
        passwordFile.or(() -> Optional.of(MailSetup.passwordFile(server, EximServer.USER))),
        Optional.of(MailSetup.caFile(Files.readString(exim.ca()))));
  }

  private MailTested setUp(AlertDefinition.BySmtp mail, String password, NodeName... without)
      throws IOException, Refusal {
    MailSetup setup =
        new MailSetup(
            mail,
            Optional.of(password),
            Optional.of(Files.readString(exim.ca())),
            List.of(without));
    return Objects.requireNonNull(wires.calls.get(ALICE)).setUpMail(setup, "anna");
  }

  private Path file(NodeName node, Optional<String> name) {
    return directory.resolve(node.value()).resolve(name.orElseThrow());
  }

  @Test
  void everyNodeSendsATestAndStoresTheFiles() throws Exception {
    AlertDefinition.BySmtp mail = mail(Optional.empty());

    MailTested tested = setUp(mail, EximServer.PASSWORD);

    for (NodeName node : Wires.ALL) {
      assertThat(exim.mail(Objects.requireNonNull(tested.results().get(node))))
          .contains("test alert from " + node + ", requested by anna");
      Path password = file(node, mail.passwordFile());
      assertThat(Files.readString(password)).isEqualTo(EximServer.PASSWORD + "\n");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(password)))
          .isEqualTo("rw-------");
      assertThat(file(node, mail.caFile())).hasSameTextualContentAs(exim.ca());
    }
  }

  @Test
  void aFailureOnAnyNodeKeepsTheOldPassword() throws Exception {
    AlertDefinition.BySmtp mail = mail(Optional.empty());
    var _ = setUp(mail, EximServer.PASSWORD);

    assertThatThrownBy(() -> setUp(mail, "canary-wrong"))
        .hasMessageContainingAll("from alice failed", "rejected the login");
    exim.changePassword("canary-new");
    wires.breakAfter(Wires.ALL.size() + 2, false); // The keys, and the tests of two nodes.
    assertThatThrownBy(() -> setUp(mail, "canary-new")).hasMessageContaining("no answer");

    assertThat(exim.count()).isEqualTo(Wires.ALL.size() + 2);
    for (NodeName node : Wires.ALL) {
      assertThat(Files.readString(file(node, mail.passwordFile())))
          .isEqualTo(EximServer.PASSWORD + "\n");
    }
  }

  @Test
  void anOfflineNodeIsSkippedOnlyOnRequest() throws Exception {
    AlertDefinition.BySmtp mail = mail(Optional.empty());
    wires.standings.put(CAROL, Standing.LOST);

    assertThatThrownBy(() -> setUp(mail, EximServer.PASSWORD))
        .hasMessageContaining("carol is offline");
    assertThat(exim.count()).isZero();
    assertThat(setUp(mail, EximServer.PASSWORD, CAROL).results()).containsOnlyKeys(ALICE, BOB);
  }

  @Test
  void aRequestCannotChooseItsFiles() throws IOException {
    assertThatThrownBy(() -> setUp(mail(Optional.of("key")), EximServer.PASSWORD))
        .hasMessageContaining("the file names do not belong");
    assertThat(exim.count()).isZero();
  }
}
