package ha.daemon.runtime.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.core.call.ApiReply;
import ha.model.limit.LimitExceededException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class MessageCodecTest {
  @Test
  void decompressionStopsAtTheLimit() {
    byte[] packed = Gzip.pack(new byte[Gzip.MAX_UNPACKED_BYTES + 1]);

    assertThatThrownBy(() -> MessageCodec.decode(packed))
        .isInstanceOf(LimitExceededException.class);
  }

  @Test
  void millionsOfValuesAreNotDecoded() {
    byte[] json = ("[" + "1,".repeat(2_000_000) + "1]").getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> MessageCodec.decode(json)).isInstanceOf(LimitExceededException.class);
  }

  /** The links would throw, and that would terminate the daemon. */
  @Test
  void aMessageThatGrowsBeyondTheLimitByEscapingIsNotSent() {
    DaemonMessage message = new DaemonMessage.Reply(1, new ApiReply(200, "\0,".repeat(2_500_000)));

    assertThat(MessageCodec.encode(message, false)).isEmpty();
    assertThat(MessageCodec.encode(message, true).map(MessageCodec::decode)).contains(message);
  }
}
