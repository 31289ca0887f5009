package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ServerCertificate;
import ha.model.NodeName;
import ha.model.system.PrivateFiles;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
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

    assertThat(identity.hosts(identity.certificate(links), Optional.empty(), links))
        .hasSize(3)
        .endsWith("10.0.0.1", "[fd00::1]");
    assertThat(identity.hosts(identity.certificate(links), Optional.of("192.0.2.1"), links))
        .containsExactly("192.0.2.1");
  }

  @Test
  void aCertificateWithoutNamesGetsThemOnceAndKeepsItsKey() throws IOException {
    ServerCertificate old = ServerCertificate.create("had on alice", Duration.ofDays(100));
    PrivateFiles.replace(directory.resolve("pem"), old.pem());
    var config =
        new NodeConfig.Console(
            NodeConfig.Opening.ON_REQUEST,
            new InetSocketAddress(0),
            Optional.empty(),
            Optional.empty());
    var identity = new ConsoleIdentity(new NodeName("alice"), config, directory.resolve("pem"));
    List<String> links = List.of("10.0.0.1", "fd00::1", "alice_direct");

    ServerCertificate named = identity.certificate(links);

    assertThat(named.certificate().toString()).contains("DNSName: alice", "IPAddress: 10.0.0.1");
    assertThat(named.certificate().getPublicKey()).isEqualTo(old.certificate().getPublicKey());
    assertThat(named.publicPem()).doesNotContain("PRIVATE");
    assertThat(identity.certificate(links).certificate()).isEqualTo(named.certificate());
    assertThat(identity.certificate(List.of("10.0.0.9")).certificate().toString())
        .contains("IPAddress: 10.0.0.9");
  }
}
