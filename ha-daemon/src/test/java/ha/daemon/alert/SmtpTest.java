package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.api.AlertMessage;
import ha.daemon.alert.DeliveryException.Fault;
import ha.daemon.alert.EximServer.Port;
import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer;
import ha.model.definition.MailServer.MailTls;
import ha.model.system.PrivateFiles;
import ha.posix.ProgramFiles;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends mail to a real Exim, by SMTP and as the local mailer. */
@NeedsPackages
class SmtpTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private EximServer exim;
  private List<String> to = List.of("ops@example.test");
  private Optional<String> from = Optional.empty();
  private Optional<String> password = Optional.of(EximServer.PASSWORD);
  private Optional<Path> ca = Optional.empty();
  private String host = "localhost";
  private String subject = "nächte";

  @BeforeEach
  void start() throws Exception {
    exim = new EximServer(Files.createDirectory(directory.resolve("exim")));
    ca = Optional.of(exim.ca());
  }

  @AfterEach
  void stop() {
    exim.close();
  }

  private AlertMessage message() {
    return new AlertMessage(
        "a\n.\nb", subject, "night", AlertScene.ALICE, true, List.of(), List.of());
  }

  private Receipt send(Port port, MailTls tls) throws Exception {
    return transport(port, tls).deliver(message(), LONG);
  }

  private Smtp transport(Port port, MailTls tls) throws Exception {
    PrivateFiles.replace(directory.resolve("password"), password.orElse(""));
    String address = exim.address(port).replace("localhost", host);
    AlertDefinition.BySmtp mail =
        new AlertDefinition.BySmtp(
            to,
            from,
            MailServer.parse(address, Optional.of(tls)).orElseThrow(),
            password.map(_ -> EximServer.USER),
            password.map(_ -> "password"),
            ca.map(Path::toString));
    return new Smtp(mail, directory);
  }

  private Receipt send(Port port) throws Exception {
    return send(port, port == Port.IMPLICIT ? MailTls.IMPLICIT : MailTls.STARTTLS);
  }

  /** A failure that no other message would avoid, so the alerts must stay queued. */
  private String failure(Port port) throws IOException {
    DeliveryException e = catchThrowableOfType(DeliveryException.class, () -> send(port));
    assertThat(exim.count()).isZero();
    assertThat(e.fault()).isEqualTo(Fault.RECIPIENT);
    assertThat(e.why()).doesNotContain("canary");
    return e.why();
  }

  @ParameterizedTest
  @EnumSource(names = {"SUBMISSION", "IMPLICIT"})
  void theResultIsTheAnswerOfTheServer(Port port) throws Exception {
    String result = send(port).result().orElseThrow();

    assertThat(result).startsWith("accepted by " + exim.address(port) + ": 250 OK id=");
    assertThat(exim.mail(result))
        .contains(
            "-received_protocol esmtpsa",
            "<ha@example.test>",
            "From: ha@example.test",
            "To: ops@example.test",
            "Subject: =?UTF-8?Q?n=C3=A4chte?=",
            "Auto-Submitted: auto-generated",
            " Date: ")
        .endsWith("\na\n.\nb\n");
  }

  @ParameterizedTest
  @EnumSource(names = {"SUBMISSION", "IMPLICIT"})
  void theCertificateAndItsNameAreVerified(Port port) throws IOException {
    host = "127.0.0.1";
    assertThat(failure(port)).contains("certificate that does not match its name");
    host = "localhost";
    ca = Optional.of(exim.otherCa());
    assertThat(failure(port)).contains("untrusted certificate", "other.pem", "'ca-file'");
    ca = Optional.empty();
    assertThat(failure(port)).contains("untrusted certificate");
  }

  private String verificationFailure() {
    return catchThrowableOfType(
            DeliveryException.class,
            () -> transport(Port.SUBMISSION, MailTls.STARTTLS).verify(LONG))
        .why();
  }

  @Test
  void aVerificationFindsEachRefusalWithoutAMessage() throws Exception {
    transport(Port.SUBMISSION, MailTls.STARTTLS).verify(LONG);
    to = List.of("ops@example.test", "unknown@example.test");
    assertThat(verificationFailure()).contains("refused the recipient unknown@example.test: 550");
    password = Optional.of("canary-wrong");
    assertThat(verificationFailure()).contains("rejected the login").doesNotContain("canary");
    password = Optional.empty();
    assertThat(verificationFailure()).contains("550 authentication required");
    assertThat(exim.count()).isZero();
  }

  @Test
  void anExpiredCertificateIsRefused() throws IOException {
    assertThat(failure(Port.EXPIRED)).contains("has expired", "clock");
  }

  @Test
  void aWrongOrMissingLoginIsReported() throws IOException {
    assertThat(failure(Port.TLS_RELAY)).contains("offers no login");
    password = Optional.of("canary-wrong");
    assertThat(failure(Port.SUBMISSION))
        .contains("rejected the login of ha@example.test: 535 ", "app password");
    password = Optional.empty();
    assertThat(failure(Port.SUBMISSION)).contains("550 authentication required", "needs a login");
  }

  @Test
  void mailIsUnencryptedOnlyOnRequest() throws Exception {
    assertThat(failure(Port.RELAY)).contains("does not offer STARTTLS", "'tls: none'");
    password = Optional.empty();
    assertThat(failure(Port.RELAY)).contains("does not offer STARTTLS");
    assertThat(
            catchThrowableOfType(DeliveryException.class, () -> send(Port.RELAY, MailTls.IMPLICIT)))
        .hasMessageContaining("failed in TLS");

    assertThat(exim.mail(send(Port.RELAY, MailTls.NONE).result().orElseThrow()))
        .contains("-received_protocol esmtp\n", "From: ops@example.test");
  }

  @Test
  void aRefusedAddressDoesNotBlockTheOthers() throws Exception {
    to = List.of("unknown@example.test");
    String refusal = "refused the recipient unknown@example.test: 550 no such user";
    assertThat(failure(Port.SUBMISSION)).contains(refusal);

    to = List.of("unknown@example.test", "ops@example.test");
    assertThat(send(Port.SUBMISSION).failure().orElseThrow()).contains(refusal);
    assertThat(exim.count()).isOne();
  }

  @Test
  void onlyARefusedContentCountsAgainstTheMessage() throws IOException {
    from = Optional.of("forged@example.test");
    assertThat(failure(Port.SUBMISSION)).contains("from forged@example.test: 550 not your address");

    from = Optional.empty();
    subject = "spam";
    DeliveryException e =
        catchThrowableOfType(DeliveryException.class, () -> send(Port.SUBMISSION));
    assertThat(e.why()).contains("550 looks like spam");
    assertThat(e.fault()).isEqualTo(Fault.UNKNOWN);
  }

  @Test
  void aLocalEximWithoutARouteFails() throws Exception {
    Path program =
        ProgramFiles.write(
            directory.resolve("exim4"),
            "rwx------",
            "#!/bin/sh\nexec %s -C %s \"$@\"\n"
                .formatted(EximServer.PROGRAM, exim.configuration()));
    String sendmail = Files.createSymbolicLink(directory.resolve("sendmail"), program).toString();

    assertThat(handOver(sendmail, "root", "ops@example.test").failure().orElseThrow())
        .contains("Exim cannot route the mail: ops@example.test is undeliverable", "alerts setup");
    assertThat(handOver(sendmail, "root").result().orElseThrow())
        .startsWith("handed to " + sendmail)
        .doesNotContain("delivered");
    assertThat(exim.count()).isEqualTo(2);
  }

  private Receipt handOver(String sendmail, String... addresses) throws Exception {
    AlertDefinition.ByMail mail =
        new AlertDefinition.ByMail(
            List.of(addresses), from, sendmail, System.getProperty("user.name"));
    return Transport.of(mail, directory, CommandRunner.system(CommandJournal.none()))
        .deliver(message(), LONG);
  }
}
