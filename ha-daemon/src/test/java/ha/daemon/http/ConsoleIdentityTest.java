package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsoleIdentityTest {
  @TempDir Path directory;

  @Test
  void addressesAreOfferedOnlyBesideTheNameOfTheMachine() throws IOException {
    var everywhere =
        new NodeConfig.Console(
            NodeConfig.Opening.ON_REQUEST,
            new InetSocketAddress(0),
            Optional.empty(),
            Optional.empty());
    var identity = new ConsoleIdentity(new NodeName("alice"), everywhere, directory.resolve("pem"));
    List<String> links = List.of("10.0.0.1", "fd00::1");

    assertThat(identity.hosts(identity.certificate(), Optional.empty(), links))
        .hasSize(3)
        .endsWith("10.0.0.1", "[fd00::1]");
    assertThat(identity.hosts(identity.certificate(), Optional.of("192.0.2.1"), links))
        .containsExactly("192.0.2.1");
  }
}
