package ha.daemon.alert;

import ha.api.AlertMessage;
import ha.model.Durations;
import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer;
import ha.model.definition.MailServer.MailTls;
import ha.model.secret.SecretMasking;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/** Sends one message over one connection. Each error names its cause and its fix. */
final class SmtpSession {
  private static final int MAX_ANSWER_LENGTH = 300;
  private static final int MESSAGE_TOO_LARGE = 552;

  private final AlertDefinition.BySmtp mail;
  private final MailServer server;
  private final Optional<String> password;
  private final TrustedCertificates trusted;
  private final Duration timeout;
  private final SmtpConnection connection;

  SmtpSession(
      AlertDefinition.BySmtp mail,
      Optional<String> password,
      TrustedCertificates trusted,
      Duration timeout) {
    this.mail = mail;
    this.server = mail.server();
    this.password = password;
    this.trusted = trusted;
    this.timeout = timeout;
    this.connection = new SmtpConnection(server, timeout);
  }

  /** The commands that follow the login. */
  private interface MailTransaction {
    Receipt run(Session session, Client client) throws MessagingException;
  }

  Receipt send(AlertMessage alert) throws DeliveryException, InterruptedException {
    return withTimeout((session, client) -> {
      MimeMessage message = message(session, alert);
      client.sendMessage(message, message.getAllRecipients());
      return Receipt.of(
          "accepted by " + server.address() + ": " + quote(client.getLastServerResponse()));
    });
  }

  /** Logs in and names the sender and the recipients, but sends no message. */
  void verify() throws DeliveryException, InterruptedException {
    var _ =
        withTimeout((_, client) -> {
          client.offerEnvelope();
          return Receipt.ACCEPTED;
        });
  }

  /** Uses a thread, because a socket's timeouts cover neither DNS nor the whole session. */
  private Receipt withTimeout(MailTransaction transaction)
      throws DeliveryException, InterruptedException {
    FutureTask<Receipt> receipt = new FutureTask<>(() -> exchange(transaction));
    Thread.ofPlatform().daemon().name("smtp").start(receipt);
    try {
      return receipt.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw unreached(
          "did not respond within " + Durations.text(timeout),
          "check the port, the firewall, and whether the port needs 'tls: implicit'");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DeliveryException failure) {
        throw failure;
      }
      throw new IllegalStateException(e);
    } finally {
      connection.close();
    }
  }

  private Receipt exchange(MailTransaction transaction) throws DeliveryException {
    try {
      connection.open();
    } catch (UnknownHostException e) {
      throw unreached("has an unknown host name", "check the name, and the DNS settings");
    } catch (IOException e) {
      throw unreached(
          "is unreachable: " + e.getMessage(), "check the name, the port and the firewall");
    }
    Session session = Session.getInstance(properties());
    Client client = new Client(session);
    try {
      client.connect(
          server.tls() == MailTls.IMPLICIT
              ? connection.encrypted(trusted.sockets())
              : connection.plain());
      // Without an offer, the library would skip the login and report success.
      if (password.isPresent()
          && !client.supportsExtension("AUTH")
          && !client.supportsExtension("AUTH=LOGIN")) {
        throw noLoginOffered();
      }
      return transaction.run(session, client);
    } catch (MessagingException | IOException e) {
      if (e instanceof SMTPSendFailedException partly && partly.getReturnCode() / 100 == 2) {
        return Receipt.incomplete(refusedAddresses(e).why());
      }
      throw failure(e, client);
    } finally {
      client.quit();
    }
  }

  private Properties properties() throws DeliveryException {
    Properties properties = new Properties();
    // These two would otherwise come from a DNS lookup of this host.
    properties.put("mail.from", mail.sender());
    properties.put("mail.smtp.localhost", connection.localAddressLiteral());
    properties.put("mail.smtp.auth.mechanisms", "PLAIN LOGIN");
    properties.put("mail.smtp.sendpartial", "true");
    properties.put("mail.smtp.quitwait", "false");
    if (server.tls() == MailTls.STARTTLS) {
      properties.put("mail.smtp.starttls.required", "true");
    }
    if (server.tls() != MailTls.NONE) {
      properties.put("mail.smtp.ssl.checkserveridentity", "true");
      properties.put("mail.smtp.ssl.socketFactory", trusted.sockets());
    }
    return properties;
  }

  private MimeMessage message(Session session, AlertMessage alert) throws MessagingException {
    MimeMessage message = new MimeMessage(session);
    message.setFrom(address(mail.sender()));
    message.setRecipients(
        Message.RecipientType.TO,
        mail.to().stream().map(SmtpSession::address).toArray(InternetAddress[]::new));
    message.setSubject(alert.subject(), "UTF-8");
    message.setHeader("Auto-Submitted", "auto-generated");
    message.setText(alert.text() + "\n", "UTF-8");
    message.saveChanges();
    return message;
  }

  /** The configuration has checked the characters, and the server judges the rest. */
  private static InternetAddress address(String text) {
    InternetAddress address = new InternetAddress();
    address.setAddress(text);
    return address;
  }

  private DeliveryException failure(Exception e, Client client) {
    Optional<IOException> broken = cause(e, IOException.class);
    int code = client.getLastReturnCode();
    String answer = quote(Objects.requireNonNullElse(client.getLastServerResponse(), ""));
    if (cause(e, CertificateException.class).isPresent()) {
      return badCertificate(e);
    } else if (broken.isPresent() && broken.get() instanceof SSLException) {
      return unreached(
          "failed in TLS: " + quote(String.valueOf(broken.get().getMessage())),
          "check that the port supports TLS 1.2 or later, and that 'tls' matches the port");
    } else if (broken.isPresent() || code < 0) {
      return unreached(
          "closed the connection or does not speak SMTP: "
              + broken.map(io -> quote(String.valueOf(io.getMessage()))).orElse(answer),
          "check the port, and the log of the mail server");
    } else if (e instanceof AuthenticationFailedException) {
      return code == 250
          ? noLoginOffered()
          : unreached(
              "rejected the login of " + mail.user().orElse("") + ": " + answer,
              "check the user name and the password; some providers require an app password");
    } else if (cause(e, SMTPAddressFailedException.class).isPresent()) {
      return refusedAddresses(e);
    } else if (e instanceof SMTPSendFailedException refused) {
      return refusedMessage(refused, answer);
    } else if (code == 250 && !client.supportsExtension("STARTTLS")) {
      return unreached(
          "does not offer STARTTLS",
          "use a port with TLS, usually 587 or 465, or 'tls: none' for a relay on your own"
              + " network");
    }
    return unreached("refused the connection: " + answer, "check the log of the mail server");
  }

  private DeliveryException badCertificate(Exception e) {
    if (cause(e, CertificateExpiredException.class).isPresent()
        || cause(e, CertificateNotYetValidException.class).isPresent()) {
      return unreached(
          "has a certificate that has expired or is not valid yet",
          "renew the certificate, or correct the clock of this node");
    }
    // The JDK reports an invalid chain with a subclass, and a wrong name with the class itself.
    CertificateException cause = cause(e, CertificateException.class).orElseThrow();
    return cause.getClass() == CertificateException.class
        ? unreached(
            "has a certificate that does not match its name: "
                + quote(String.valueOf(cause.getMessage())),
            "use the host name for which the certificate was issued")
        : unreached(
            "has an untrusted certificate (trusted CAs: " + trusted.source() + ")",
            "set 'ca-file' to the certificate of its CA");
  }

  private DeliveryException noLoginOffered() {
    return unreached(
        "offers no login with a password (PLAIN or LOGIN)",
        "use its submission port, usually 587, or omit the user");
  }

  private DeliveryException refusedAddresses(Exception e) {
    return unreached(
        causes(e, SMTPAddressFailedException.class)
            .map(one ->
                "refused the recipient %s: %s"
                    .formatted(one.getAddress(), quote(String.valueOf(one.getMessage()))))
            .collect(Collectors.joining(", and ")),
        "check the address" + (password.isEmpty() ? ", and whether the server needs a login" : ""));
  }

  private DeliveryException refusedMessage(SMTPSendFailedException e, String answer) {
    String why =
        "%s refused the message from %s: %s; check that the server allows this address as 'from'%s"
            .formatted(
                server.address(),
                mail.sender(),
                answer,
                password.isEmpty() ? ", and whether it needs a login" : "");
    if (!".".equals(e.getCommand()) || e.getReturnCode() < 500) {
      return DeliveryException.unreached(why);
    }
    return e.getReturnCode() == MESSAGE_TOO_LARGE
        ? DeliveryException.invalid(why)
        : DeliveryException.refused(why);
  }

  private DeliveryException unreached(String cause, String fix) {
    return DeliveryException.unreached(server.address() + " " + cause + "; " + fix);
  }

  private static <T> Optional<T> cause(Throwable e, Class<T> type) {
    return causes(e, type).findFirst();
  }

  private static <T> Stream<T> causes(Throwable e, Class<T> type) {
    return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
        .filter(type::isInstance)
        .map(type::cast);
  }

  /** A server's text as one short line. A server may repeat the login in its answer. */
  private String quote(String answer) {
    SecretMasking masking = new SecretMasking();
    String user = mail.user().orElse("");
    password.ifPresent(secret -> {
      masking.addIfLong(secret);
      for (String sent : List.of(secret, user + "\0" + user + "\0" + secret)) {
        masking.addIfLong(
            Base64.getEncoder().encodeToString(sent.getBytes(StandardCharsets.UTF_8)));
      }
    });
    String line = masking.maskedMessage(answer).replaceAll("[^!-~]+", " ").strip();
    return line.length() <= MAX_ANSWER_LENGTH ? line : line.substring(0, MAX_ANSWER_LENGTH) + "…";
  }

  /** The library's client. Its method for an open socket has no parameters for the login. */
  private final class Client extends SMTPTransport {
    Client(Session session) {
      super(session, null);
    }

    @Override
    protected synchronized boolean protocolConnect(
        @Nullable String host, int port, @Nullable String user, @Nullable String secret)
        throws MessagingException {
      return super.protocolConnect(
          server.host(), server.port(), mail.user().orElse(null), password.orElse(null));
    }

    /** Fails with the same exceptions as the library's own commands. */
    void offerEnvelope() throws MessagingException {
      String from = "MAIL FROM:<" + mail.sender() + ">";
      int code = simpleCommand(from);
      if (code / 100 != 2) {
        throw new SMTPSendFailedException(
            from, code, getLastServerResponse(), null, null, null, null);
      }
      for (String recipient : mail.to()) {
        String to = "RCPT TO:<" + recipient + ">";
        code = simpleCommand(to);
        if (code / 100 != 2) {
          throw new SMTPAddressFailedException(
              address(recipient), to, code, getLastServerResponse());
        }
      }
      var _ = simpleCommand("RSET");
    }

    void quit() {
      try {
        close();
      } catch (MessagingException e) {
        // The result of the message is already known.
      }
    }
  }
}
