package ha.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import ha.checks.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The HTTP response parser of hactl. The result must not depend on how the bytes arrive. */
public final class HttpTarget implements FuzzTarget {
  private static final int MAX_BODY = 1024;

  @Override
  public List<byte[]> seeds() {
    return List.of(
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}"
            .getBytes(ISO_8859_1),
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;a\r\n{}\r\n0\r\n\r\n"
            .getBytes(ISO_8859_1),
        "HTTP/1.0 404 Not Found\r\n\r\ntext".getBytes(ISO_8859_1));
  }

  @Override
  public boolean accepts(byte[] input) {
    Optional<String> whole = parse(input, Math.max(1, input.length));
    assertThat(parse(input, 3)).isEqualTo(whole);
    return whole.isPresent();
  }

  private static Optional<String> parse(byte[] input, int step) {
    HttpAnswer answer = new HttpAnswer(MAX_BODY);
    try {
      for (int at = 0; at < input.length; at += step) {
        answer.take(ByteBuffer.wrap(input, at, Math.min(step, input.length - at)), false);
      }
      answer.take(ByteBuffer.allocate(0), true);
    } catch (IOException e) {
      return Optional.empty();
    }
    return Optional.of(answer.status() + new String(answer.body(), ISO_8859_1));
  }
}
