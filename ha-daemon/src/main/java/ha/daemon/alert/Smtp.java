package ha.daemon.alert;

import ha.api.AlertMessage;
import ha.model.definition.AlertDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Sends mail to an SMTP server. The files are read for each message, because they can change.
 *
 * @param directory the base of relative paths
 */
record Smtp(AlertDefinition.BySmtp mail, Path directory) implements Transport {
  @Override
  public String where() {
    return "mail to " + String.join(", ", mail.to()) + " through " + mail.server().address();
  }

  @Override
  public Receipt deliver(AlertMessage message, Duration timeout)
      throws DeliveryException, InterruptedException {
    return session(timeout).send(message);
  }

  @Override
  public void verify(Duration timeout) throws DeliveryException, InterruptedException {
    session(timeout).verify();
  }

  private SmtpSession session(Duration timeout) throws DeliveryException {
    Optional<String> password =
        mail.passwordFile().isPresent()
            ? Optional.of(Transport.secret(directory.resolve(mail.passwordFile().get())))
            : Optional.empty();
    TrustedCertificates trusted = TrustedCertificates.of(mail.caFile().map(directory::resolve));
    return new SmtpSession(mail, password, trusted, timeout);
  }
}
