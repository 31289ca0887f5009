package ha.model.yaml.read;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkAddressesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.1",
        "::1",
        "fd00::",
        "fe80::1%eth0",
        "::ffff:10.0.0.1",
        "1:2:3:4:5:6:7:8",
        "bob-1.lan"
      })
  void addressesAndNamesAreTaken(String text) {
    assertThat(LinkAddresses.good(text)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "::",
        "0.0.0.0",
        "10.1",
        "010.0.0.1",
        "10.0.0.256",
        "1.2.3.4::",
        "[::1]",
        "1::2::3",
        "1:2:3",
        "-bob"
      })
  void rejectsMalformedAddresses(String text) {
    assertThat(LinkAddresses.good(text)).isFalse();
    assertThat(LinkAddresses.read(text)).isEmpty();
  }
}
