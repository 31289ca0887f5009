package ha.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.secret.SecretMasking;
import ha.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskingTest {
  private final SecretMasking masking = new SecretMasking();

  @Test
  void masksSecretKeysInYamlJsonAndCommands() {
    assertThat(masking.masked("with: {user: ann, password: hunter2, port: 1}"))
        .isEqualTo("with: {user: ann, password: <masked>, port: 1}");
    assertThat(masking.masked("  db-passwd: \"a b, c\"\n"))
        .isEqualTo("  db-passwd: \"<masked>\"\n");
    assertThat(masking.masked("{\"snmp_community\" : \"pub\", \"x\" : \"y\"}"))
        .isEqualTo("{\"snmp_community\" : \"<masked>\", \"x\" : \"y\"}");
    assertThat(masking.masked("run --api-key=4711 --verbose"))
        .isEqualTo("run --api-key=<masked> --verbose");
  }

  @Test
  void namesOfFilesAndOtherWordsStay() {
    String text = "password-file: secrets/alice, compass: north, secret_path: /etc/x, pass-file: y";
    assertThat(masking.masked(text)).isEqualTo(text);
  }

  @Test
  void aSecretIsHiddenWhereverElseItStands() {
    YamlSecrets.learn(masking, "resources:\n  db: {with: {passwd: 'correct horse', user: me}}\n");
    assertThat(masking.masked("monitor of db failed: login with correct horse refused"))
        .isEqualTo("monitor of db failed: login with <masked> refused");
  }

  @Test
  void urlsAreHiddenWhereTheyAreOfAlerts() {
    String yaml =
        """
        alerts: {chat: {webhook: 'https://chat.example.org/4711'}}
        resources: {web: {with: {url: 'http://localhost/health'}}}
        """;
    YamlSecrets.learn(masking, yaml);
    assertThat(masking.masked(yaml)).doesNotContain("4711").contains("/health");
  }

  /** The names that agents use, in the YAML styles that users write. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ora: {agent: 'ocf:heartbeat:oracle', with: {monpassword: CANARY}}",
        "check_passwd: Xy7,CANARY}TWO",
        "password: correct CANARY staple",
        "api_token: |\n  first\n  CANARY\nport: 1",
        "password: correct\n  CANARY staple",
        "dbpass: CANARY",
        "replication_passwd: CANARY",
        "start: \"/opt/x --password CANARY\"",
        "start: [/opt/x, --password, CANARY]",
        "env: {credentials: {user: CANARY}}",
        "environment: \"PGPASSWORD=CANARY\"",
        "environment: \"'DB_PASSWORD=correct CANARY staple' A=b\"",
        "environment: PAYMENT_KEY=CANARY",
        "environment: A=1 PIN=CANARY B=TWO",
        "environment: \"'DSN=correct CANARY staple' A=b\"",
        "environment: >\n  A=CANARY\n  B=TWO",
        "start: /usr/bin/env A=1 LICENSE=CANARY /opt/x",
        "run_opts: --rm -e LICENSE=CANARY --env=PIN=TWO",
        "alerts: {team: {headers: {X-Auth: CANARY}}}",
        "alerts:\n  team:\n    headers:\n      'X-Id': correct CANARY\n        staple",
        "alerts: {snmp: {agent: /x, with: {engine: CANARY}}}",
        "url: postgres://app:CANARY@db/shop",
        "log line: login with dbpass=CANARY, refused"
      })
  void nothingOfASecretIsLeft(String text) {
    YamlSecrets.learn(masking, text);
    assertThat(masking.masked(text)).doesNotContain("CANARY", "TWO", "staple");
  }

  @Test
  void aCommonValueIsMaskedOnlyNextToItsName() {
    YamlSecrets.learn(
        masking, "a: {environment: DEBUG=true KEY=k-4711}\nalerts: {b: {headers: {X-N: 12345}}}");
    assertThat(
            masking.masked(
                "DEBUG=true {\"X-N\" : \"12345\", \"on\" : true, \"n\" : 12345} used k-4711"))
        .isEqualTo(
            "DEBUG=<masked> {\"X-N\" : \"<masked>\", \"on\" : true, \"n\" : 12345} used <masked>");
  }

  @Test
  void secretsAreHiddenInJsonToo() {
    YamlSecrets.learn(masking, "password: 'a\"b c'");
    assertThat(masking.masked("{\"reason\" : \"login with a\\\"b c refused\"}"))
        .isEqualTo("{\"reason\" : \"login with <masked> refused\"}");
  }

  /** Nested JSON, as in the attribute in which a node reports how its last daemon ended. */
  @Test
  @Slow
  void longTextsAreNoTrouble() {
    String told = "\\\\\\\"".repeat(50_000);
    String text =
        "{\"former-end\" : \"" + told + "\", \"password\" : \"" + told + "\", \"x\" : \"y\"}";
    YamlSecrets.learn(masking, text);
    assertThat(masking.masked(text)).endsWith("\"password\" : \"<masked>\", \"x\" : \"y\"}");
  }

  @Test
  void masksSecretsThatFollowAYamlAlias() {
    String yaml =
        """
        first: &shared {a: b}
        second: *shared
        alerts: {chat: {webhook: 'https://chat.example.org/4711'}}
        """;
    YamlSecrets.learn(masking, yaml);
    assertThat(masking.masked(yaml)).doesNotContain("4711");
  }
}
