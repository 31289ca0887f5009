package ha.daemon.alert;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.MailSetup;
import ha.api.NodeSecrets.Trial;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Tests mail settings on this node before they are in the configuration. Thread-safe. */
public final class MailTrials {
  /** The node that asks for a test waits 16 seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(14);

  private final NodeName self;
  private final Path directory;
  private final AtomicReference<Optional<PassedTest>> tested =
      new AtomicReference<>(Optional.empty());
  private final AtomicReference<Optional<PassedTest>> stored =
      new AtomicReference<>(Optional.empty());

  /** A test that the mail server has accepted. */
  record PassedTest(AlertDefinition.BySmtp mail, Instant at, Receipt receipt) {}

  /**
   * @param directory the base of relative paths
   */
  public MailTrials(NodeName self, Path directory) {
    this.self = self;
    this.directory = directory;
  }

  /** Sends a test mail, and changes no file. Blocks. */
  public Trial send(MailSetup setup, String cluster, String author) throws InterruptedException {
    Instant now = Instant.now();
    AlertMessage message =
        new AlertText(cluster, self, ZoneId.systemDefault())
            .test(new Alert.Serial(self + " setup", 0), now, author);
    TrustedCertificates trusted =
        setup
            .certificates()
            .map(TrustedCertificates::ofText)
            .orElseGet(() -> TrustedCertificates.of(Optional.empty()));
    try {
      Receipt receipt =
          new SmtpSession(setup.mail(), setup.password(), trusted, TIMEOUT).send(message);
      if (receipt.failure().isPresent()) {
        return new Trial(false, false, receipt.failure().get());
      }
      tested.set(Optional.of(new PassedTest(setup.mail(), now, receipt)));
      return new Trial(true, false, receipt.result().orElseThrow());
    } catch (DeliveryException e) {
      return new Trial(false, false, e.why());
    }
  }

  /** Writes the password and the certificates to their files. */
  public void store(MailSetup setup) throws IOException {
    AlertDefinition.BySmtp mail = setup.mail();
    if (setup.certificates().isPresent()) {
      write(MailSetup.caFile(setup.certificates().get()), setup.certificates().get());
    }
    if (setup.password().isPresent()) {
      write(
          MailSetup.passwordFile(mail.server(), mail.user().orElseThrow()),
          setup.password().get() + "\n");
    }
    stored.set(tested.get().filter(test -> test.mail().equals(mail)));
  }

  private void write(String file, String content) throws IOException {
    PrivateFiles.replaceForGood(directory.resolve(file), content.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the test of the stored settings once, when a recipient has these settings. */
  Optional<PassedTest> take(AlertDefinition.Channel channel) {
    Optional<PassedTest> last = stored.get();
    return last.filter(test -> test.mail().equals(channel))
        .filter(_ -> stored.compareAndSet(last, Optional.empty()));
  }
}
