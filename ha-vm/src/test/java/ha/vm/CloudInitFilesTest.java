package ha.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CloudInitFilesTest {
  @Test
  void rootCanLogInOnlyIfItIsTheChosenUser() throws Exception {
    assertThat(files("user: root").get("user-data")).contains("\"disable_root\":false");
    assertThat(files("user: admin").get("user-data")).doesNotContain("disable_root");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.50/32, 198.51.100.1, true",
    "192.0.2.50/25, 192.0.2.128, true",
    "192.0.2.50/25, 192.0.2.126, false",
    "2001:db8::5/64, 2001:db8:0:1::1, true",
    "2001:db8::5/64, 2001:db8::1, false"
  })
  void aGatewayOutsideTheSubnetIsOnLink(String address, String gateway, boolean onLink)
      throws Exception {
    String config =
        files("address: '%s', gateway: '%s'".formatted(address, gateway))
            .getOrDefault("network-config", "");
    assertThat(config.contains("\"on-link\":true")).isEqualTo(onLink);
  }

  private static Map<String, String> files(String settings) throws Exception {
    return new CloudInitFiles(
            SampleVms.create(SampleVms.file("golden/kvm.yaml") + "cloud-init: {" + settings + "}"))
        .seed()
        .files();
  }
}
