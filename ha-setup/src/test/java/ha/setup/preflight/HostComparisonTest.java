package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.setup.preflight.HostComparison.CommonNetwork;
import ha.setup.preflight.HostFacts.OwnAddress;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostComparisonTest {
  private static final HostFacts ALICE =
      Machines.of(
          "alice",
          Machines.at("eth0", "10.0.0.1", 24, 1500),
          Machines.at("eth1", "192.168.9.1", 24, 9000));

  @Test
  void linksAreTheCommonNetworksInOneOrder() {
    HostFacts bob =
        Machines.of(
            "bob",
            Machines.at("enp1", "192.168.9.2", 24, 9000),
            Machines.at("enp2", "10.0.7.2", 24, 1500),
            Machines.at("enp3", "10.0.0.2", 24, 1500));

    assertThat(HostComparison.links(ALICE, bob))
        .containsExactly(
            new CommonNetwork("10.0.0.1", "10.0.0.2"),
            new CommonNetwork("192.168.9.1", "192.168.9.2"));
    assertThat(HostComparison.compare(ALICE, bob)).isEmpty();
  }

  @Test
  void commonNetworksIncludeAddressesThatAreNotProposed() {
    OwnAddress second =
        new OwnAddress("eth0", "10.0.9.101", 24, 1500, false, Optional.of("shares eth0"));
    OwnAddress bobs =
        new OwnAddress("eth0", "10.0.9.102", 24, 1500, false, Optional.of("shares eth0"));

    assertThat(
            HostComparison.links(
                Machines.of("alice", Machines.at("eth0", "10.0.0.1", 24, 1500), second),
                Machines.of("bob", Machines.at("eth0", "10.0.0.2", 24, 1500), bobs)))
        .containsExactly(
            new CommonNetwork("10.0.0.1", "10.0.0.2"),
            new CommonNetwork("10.0.9.101", "10.0.9.102"));
  }

  @Test
  void mtuMismatchSuggestsLoweringTheLargerOne() {
    HostFacts bob =
        Machines.of(
            "bob",
            Machines.at("eth0", "10.0.0.2", 24, 1500),
            Machines.at("eth1", "192.168.9.2", 24, 1500));

    assertThat(HostComparison.compare(ALICE, bob))
        .singleElement()
        .satisfies(c -> assertThat(c.remedy()).startsWith("ip link set eth1 mtu 1500 on alice"));
  }

  @Test
  void missingCommonNetworkIsReported() {
    assertThat(HostComparison.compare(ALICE, Machines.of("bob")))
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).contains("no network in common"));
  }

  @Test
  void serversInSeparateClustersAreReported() {
    HostFacts bob = Machines.of("bob", Machines.at("eth0", "10.0.0.2", 24, 1500));

    assertThat(
            HostComparison.compare(
                Machines.inCluster(ALICE, "alice"), Machines.inCluster(bob, "bob")))
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).endsWith("are both already members of a cluster"));
    assertThat(
            HostComparison.compare(
                Machines.inCluster(ALICE, "alice"), Machines.inCluster(bob, "alice", "bob")))
        .isEmpty();
  }

  @Test
  void sameNameIsRefused() {
    assertThat(HostComparison.compare(ALICE, ALICE))
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).isEqualTo("both servers have the host name alice"));
  }

  @Test
  void clockSkewCheckAllowsForTheRoundTripTime() {
    Instant asked = Instant.parse("2026-01-01T00:00:00Z");

    assertThat(HostComparison.clocks("bob", asked, asked.plusSeconds(4), asked.plusSeconds(5)))
        .isEmpty();
    assertThat(HostComparison.clocks("bob", asked, asked.minusSeconds(60), asked.plusMillis(2)))
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).startsWith("the clock of bob is 60 s behind"));
  }

  @Test
  void theSameAddressOnBothIsNoCommonNetwork() {
    OwnAddress usb = Machines.at("usb0", "169.254.95.120", 24, 1500);

    assertThat(HostComparison.links(Machines.of("alice", usb), Machines.of("bob", usb))).isEmpty();
  }
}
