package ha.checks.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.redfish.https.HttpMessage;
import ha.fencing.redfish.https.HttpsOrigin;
import ha.fencing.redfish.https.RedfishFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** An HTTP response from a BMC, and the link in its {@code Location} header. */
final class RedfishTarget implements FuzzTarget {
  @Override
  public List<byte[]> seeds() {
    return Stream.of(
            "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x\r\n{}\r\n0\r\n\r\n",
            "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.0 308\r\nLocation: https://bmc:443/a?b\r\n\r\n")
        .map(text -> text.getBytes(UTF_8))
        .toList();
  }

  @Override
  public boolean accepts(byte[] input) {
    try {
      HttpMessage response = HttpMessage.readResponse(new ByteArrayInputStream(input));
      assertThat(response.status()).isBetween(200, 599);
      assertThat(String.join("", response.headers().values())).doesNotContain("\r", "\n");
      String link = response.headers().getOrDefault("location", "/");
      assertThat(new HttpsOrigin("bmc", 443).target(link)).matches("/\\S*");
      return true;
    } catch (IOException | RedfishFailure e) {
      return false;
    }
  }
}
