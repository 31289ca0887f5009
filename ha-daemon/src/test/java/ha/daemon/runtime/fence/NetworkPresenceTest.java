package ha.daemon.runtime.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NetworkPresenceTest {
  @Test
  void findsOnlyDefaultGateways() throws IOException {
    String routes =
        """
        Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
        br0\t00000000\tFE00000A\t0003\t0\t0\t0\t00000000\t0\t0\t0
        br0\t0000000A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
        wg0\t00000000\t00000000\t0001\t0\t0\t9\t00000000\t0\t0\t0
        """;
    String routesV6 =
        """
        ANY 00 ANY 00 fe800000000000000000000000000001 00000400 00000001 00000000 00000003      br0
        ANY 00 ANY 00 ANY ffffffff 00000001 00000000 00200200       lo
        """
            .replace("ANY", "0".repeat(32));
    assertThat(NetworkPresence.gateways(routes, routesV6))
        .containsExactly("10.0.0.254", "fe80:0:0:0:0:0:0:1%br0");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, 0x2, eth3, true",
    "192.0.2.1, 0x0, eth3, false",
    "10.0.0.77, 0x2, br0, true",
    "10.0.0.77, 0x6, br0, false",
    "10.0.0.2, 0x2, br0, false",
    "169.254.0.1, 0x2, idrac, false"
  })
  void countsTheGatewayAndOtherHostsOnALink(
      String address, String flags, String port, boolean counts) {
    String arp =
        "%-16s 0x1         %s         52:54:00:12:34:56     *        %s\n"
            .formatted(address, flags, port);
    assertThat(
            NetworkPresence.hasNeighbor(
                arp, List.of("192.0.2.1"), Set.of("br0"), List.of("10.0.0.1", "10.0.0.2")))
        .isEqualTo(counts);
  }
}
