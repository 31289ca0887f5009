package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.MailSetup;
import ha.api.MailTested;
import ha.api.PlanSummary;
import ha.api.RequestError;
import ha.model.definition.MailServer;
import ha.model.definition.MailServer.MailTls;
import ha.model.ledger.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hactl alerts setup}. */
class AlertSetupTest extends CommandTest {
  private static final String YAML =
      "cluster: {name: test}\nnodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}\n";
  private static final String LOGIN = "--smtp mail.example.test --user ha@example.test";
  private static final String ANSWER = "accepted by mail.example.test:587: 250 OK id=1";

  @BeforeEach
  void theServerAcceptsEverything() {
    configurationIs(YAML);
    daemon()
        .on(
            Endpoints.APPLY,
            _ ->
                new ApplyAnswer(
                    1,
                    List.of(),
                    "",
                    PlanSummary.EMPTY,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of()))
        .on(
            Endpoints.SET_UP_MAIL,
            _ -> new MailTested(new TreeMap<>(Map.of(Samples.ALICE, ANSWER, Samples.BOB, ANSWER))));
  }

  @Test
  void thePasswordIsNeitherConfiguredNorPrinted() throws IOException {
    Run piped = run().typing("canary-1\n").hactl(words(LOGIN + " --to b@example.test"));
    String yaml = applied();
    Run typed = run().terminal().typing("canary-2\n").hactl(words(LOGIN + " --without carol"));
    Run json = run().typing("canary-3").hactl(words(LOGIN + " -o json"));

    assertThat(daemon().received(MailSetup.class))
        .map(setup -> setup.password().orElseThrow())
        .containsExactly("canary-1", "canary-2", "canary-3");
    assertThat(typed.out()).contains("Password of ha@example.test: ", "carol was skipped");
    Golden.check("alerts-setup", yaml + piped.out() + json.out());
  }

  @ParameterizedTest
  @CsvSource({
    "host, host, 587, STARTTLS",
    "host:465, host, 465, IMPLICIT",
    "host:465 --tls starttls, host, 465, STARTTLS",
    "host --tls implicit, host, 465, IMPLICIT",
    "[::1] --tls none, ::1, 25, NONE"
  })
  void thePortAndTheEncryptionFollowEachOther(String smtp, String host, int port, MailTls tls) {
    assertThat(run().hactl(words("--smtp " + smtp)).code()).isZero();

    assertThat(daemon().received(MailSetup.class).getLast().mail().server())
        .isEqualTo(new MailServer(host, port, tls));
  }

  @Test
  void aRepetitionKeepsTheKindsAndReplacesTheServer() {
    configurationIs(
        YAML
            + """
            alerts:
              mail:
                mail: old@example.test
                smtp: old:25
                tls: none
                kinds: [error, fencing]
              chat: {webhook-file: chat} # stays
            """);

    assertThat(run().typing("canary\n").hactl(words(LOGIN)).code()).isZero();

    assertThat(applied())
        .contains("kinds: [error, fencing]", "mail.example.test:587", "# stays")
        .doesNotContain("old", "tls");
  }

  @Test
  void anotherDestinationIsReplacedOnlyWithConsent() {
    configurationIs(YAML + "alerts: {mail: {mail: root, user: mail}}\n");

    assertThat(run().hactl(words("--smtp host")).code()).isEqualTo(ExitCode.REFUSED);
    assertNothingHappened();
    assertThat(run().hactl(words("--smtp host --yes")).code()).isZero();
    assertThat(applied()).doesNotContain("root", "user");
  }

  @Test
  void aFailedTestChangesNoConfiguration() {
    daemon().fail(Endpoints.SET_UP_MAIL, ApiError.of(RequestError.DAEMON_TIMEOUT, "no answer"));

    assertThat(run().typing("canary\n").hactl(words(LOGIN)).code()).isNotZero();

    assertThat(daemon().received(ApplyRequest.class)).allMatch(ApplyRequest::dryRun);
  }

  @ParameterizedTest
  @CsvSource({
    "--smtp smtp://a:canary@host, HOST:PORT",
    "--smtp host:65536, HOST:PORT",
    "--smtp host --tls ssl, implicit",
    "--smtp host --tls none --user a, neither a login",
    "--smtp host --password-file a, --user",
    "--smtp host --user a, exactly one line",
    "--smtp host --ca-file /nonexistent, does not exist",
    "--smtp host --ca-file /dev/null, no certificate",
    "--smtp host --ca-file /dev/zero, larger than"
  })
  void badInputIsRefused(String arguments, String error) {
    Run run = run().hactl(words(arguments));

    assertThat(run.code()).isNotZero();
    assertThat(run.err()).containsIgnoringWhitespaces(error).doesNotContain("canary");
    assertNothingHappened();
  }

  @Test
  void aDamagedCertificateIsRefused() throws IOException {
    String pem = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    String file = Files.writeString(directory().resolve("ca.pem"), pem).toString();

    assertThat(run().hactl(words("--smtp host --ca-file " + file)).err())
        .containsIgnoringWhitespaces("damaged certificate");
  }

  private void assertNothingHappened() {
    assertThat(daemon().received(MailSetup.class)).isEmpty();
    assertThat(daemon().received(ApplyRequest.class)).allMatch(ApplyRequest::dryRun);
  }

  private String applied() {
    ApplyRequest last = daemon().received(ApplyRequest.class).getLast();
    assertThat(last.dryRun()).isFalse();
    return last.yaml();
  }

  private void configurationIs(String yaml) {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Instant.EPOCH, yaml, "root", ""));
  }

  private static String[] words(String arguments) {
    return ("alerts setup --to a@example.test " + arguments).split(" ", -1);
  }
}
