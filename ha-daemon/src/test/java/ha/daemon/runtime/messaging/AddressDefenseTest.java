package ha.daemon.runtime.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AddressDefenseTest {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  private final List<String> announced = new ArrayList<>();
  private Duration silenceOnLink1 = Duration.ZERO;
  private final AddressDefense defense =
      new AddressDefense(
          List.of(link("127.0.0.1"), link("127.0.1.1")),
          (link, threshold) ->
              link == 1 && silenceOnLink1.compareTo(threshold) > 0 ? silenceOnLink1 : Duration.ZERO,
          address -> announced.add(address.getHostAddress() + "@" + silenceOnLink1.toMillis()));

  private static InetSocketAddress link(String address) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
  }

  private void silentUntil(long millis) {
    for (long silent = 0; silent <= millis; silent += 100) {
      silenceOnLink1 = Duration.ofMillis(silent);
      defense.tick(HEARTBEAT);
    }
  }

  @Test
  void workingLinksAreAnnouncedOnlyOnce() {
    silentUntil(200);
    silentUntil(200);

    assertThat(announced).containsExactly("127.0.0.1@0", "127.0.1.1@0");
  }

  @Test
  void aSilentLinkIsAnnouncedEarlyAndThenLessOften() {
    silentUntil(0);
    announced.clear();

    silentUntil(2000);
    silentUntil(400);

    assertThat(announced)
        .containsExactly("127.0.1.1@300", "127.0.1.1@600", "127.0.1.1@1200", "127.0.1.1@300");
  }
}
