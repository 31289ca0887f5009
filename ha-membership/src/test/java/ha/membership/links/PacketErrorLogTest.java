package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import ha.membership.links.PacketErrorLog.Cause;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("others write to the logger that it reads")
class PacketErrorLogTest {
  private static final long MILLISECOND = 1_000_000;

  private final Logger log = (Logger) LoggerFactory.getLogger(PacketErrorLog.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final PacketErrorLog complaints = new PacketErrorLog();

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
  }

  @AfterEach
  void end() {
    log.detachAppender(lines);
  }

  private List<String> said() {
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void aFloodIsOneLineAndACount() {
    for (long i = 0; i <= 3000; i++) {
      String sentence = "wrong key at " + i % 200;
      complaints.log(Cause.WRONG_KEY, null, i * 4 * MILLISECOND, () -> sentence);
    }
    assertThat(said())
        .containsExactly(
            "wrong key at 0", "wrong key at 100 (and 2499 more times since the last message)");
  }

  @Test
  void persistentErrorIsLoggedAtGrowingIntervals() {
    long day = Duration.ofDays(1).toNanos();
    for (long now = 0; now < day; now += 200 * MILLISECOND) {
      complaints.log(Cause.WRONG_KEY, null, now, () -> "wrong key");
    }
    assertThat(said()).hasSizeBetween(24, 34);
    complaints.log(Cause.WRONG_KEY, null, day + Duration.ofMinutes(2).toNanos(), () -> "again");
    assertThat(said()).last().isEqualTo("again");
  }

  @Test
  void eachPeerAndEachCauseIsNamed() throws Exception {
    complaints.log(Cause.WRONG_KEY, InetAddress.ofLiteral("10.0.0.2"), 0, () -> "bob");
    complaints.log(Cause.WRONG_KEY, InetAddress.ofLiteral("10.0.0.3"), 0, () -> "carol");
    complaints.log(Cause.FORGED, InetAddress.ofLiteral("10.0.0.3"), 0, () -> "damaged");
    assertThat(said()).containsExactly("bob", "carol", "damaged");
  }
}
