package ha.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretNamesTest {
  /** Names from installed agents, from environment variables and from our own keys. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "password", "passwd", "monpassword", "test_pass", "monitor_password", "check_passwd",
        "replication_passwd", "dbpass", "PGPASSWORD", "login-passphrase", "api_token", "secret_key",
        "snmp_community", "apiKey", "db_pwd", "ssl.private-key", "pass"
      })
  void isSecret(String name) {
    assertThat(SecretNames.isSecret(name)).isTrue();
    assertThat(SecretNames.heldByFile(name + "-file")).contains(name);
    assertThat(SecretNames.isSecret(name + "-file")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"compass_north", "user", "key", "passive", "passenger", "PWD", "secret_path"})
  void isNone(String name) {
    assertThat(SecretNames.isSecret(name)).isFalse();
    assertThat(SecretNames.heldByFile(name + "-file")).isEmpty();
  }
}
