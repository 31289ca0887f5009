package ha.posix;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamSha256Test {
  /** The expected value is the example for "abc" in FIPS 180. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void hashesTheRemainingBytesOfEachBuffer(boolean useLibrary) {
    ByteBuffer buffer = ByteBuffer.allocateDirect(8).put("xabc".getBytes(StandardCharsets.UTF_8));
    StreamSha256 digest = new StreamSha256(useLibrary);

    digest.update(buffer.limit(2).position(1));
    digest.update(buffer.limit(4).position(2));

    assertThat(buffer.position()).isEqualTo(2);
    assertThat(digest.finish())
        .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  }
}
