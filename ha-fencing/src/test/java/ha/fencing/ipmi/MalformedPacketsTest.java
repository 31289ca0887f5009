package ha.fencing.ipmi;

import static ha.fencing.TestTime.generous;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.TestTime;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.RmcpPacket;
import ha.fencing.ipmi.wire.SequenceWindow;
import ha.fencing.ipmi.wire.SessionCipher;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Malformed and forged packets cause no exception, false result or missed deadline. */
class MalformedPacketsTest {
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private final Path directory;

  MalformedPacketsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private FenceResult offThrough(Rig rig, Relay relay, Deadline deadline) {
    return rig.device(Rig.settings(relay.port(), "admin", rig.passwordFile))
        .off(Rig.TARGET, deadline);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void mutatedResponsesNeverConfirmAFalsePowerOff(long seed) throws IOException {
    Random random = new Random(seed);
    try (Rig rig = new Rig(directory);
        Relay relay = new Relay(rig.bmc.port(), answer -> List.of(mutated(answer, random)))) {
      FenceResult result = TestTime.endingAt(LIMIT, deadline -> offThrough(rig, relay, deadline));
      assertThat(!result.off() || !rig.power.isOn()).as(result.toString()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13})
  void garbageBetweenGoodAnswersIsIgnored(long seed) throws IOException {
    Random random = new Random(seed);
    try (Rig rig = new Rig(directory);
        Relay relay =
            new Relay(
                rig.bmc.port(),
                answer -> List.of(noise(random), truncated(answer, random), answer))) {
      assertThat(offThrough(rig, relay, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
    }
  }

  @Test
  void unauthenticatedOffResponseIsIgnored() throws IOException {
    try (Rig rig = new Rig(directory);
        Relay relay = new Relay(rig.bmc.port(), MalformedPacketsTest::forgedOff)) {
      rig.faults(BmcFaults.lyingOne());
      FenceResult result = offThrough(rig, relay, rig.afterSomePolls());
      assertThat(result.cause()).isIn(Cause.STILL_ON, Cause.TIMEOUT);
    }
  }

  /** Inserts forged responses that report the power as off before each real response. */
  private static List<byte[]> forgedOff(byte[] answer) {
    Optional<RmcpPacket> frame = RmcpPacket.parse(answer);
    List<byte[]> all = new ArrayList<>();
    if (frame.isPresent() && frame.get() instanceof RmcpPacket.Plus plus && plus.secured()) {
      for (int sequence = 0; sequence < 64; sequence++) {
        IpmiMessage off =
            IpmiMessage.request(0, 1, sequence).response(0, (byte) 0, (byte) 0, (byte) 0);
        all.add(RmcpPacket.bare(0, off.bytes()));
        byte[] key = new byte[20];
        all.add(
            new SessionCipher(CipherSuite.SUITE_17, key)
                .seal(0, plus.session(), plus.sequence(), off.bytes()));
      }
    }
    all.add(answer);
    return all;
  }

  @Test
  void replayedResponsesAreIgnored() throws IOException {
    List<byte[]> seen = new ArrayList<>();
    try (Rig rig = new Rig(directory);
        Relay relay =
            new Relay(
                rig.bmc.port(),
                answer -> {
                  seen.add(answer);
                  return List.copyOf(seen);
                })) {
      assertThat(offThrough(rig, relay, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
      assertThat(rig.power.isOn()).isFalse();
    }
  }

  @Test
  void serverSurvivesGarbage() throws IOException {
    Random random = new Random(99);
    try (Rig rig = new Rig(directory);
        DatagramSocket socket = new DatagramSocket()) {
      socket.connect(InetAddress.ofLiteral("127.0.0.1"), rig.bmc.port());
      for (int i = 0; i < 3000; i++) {
        byte[] datagram = i % 2 == 0 ? noise(random) : plausible(random);
        socket.send(new DatagramPacket(datagram, datagram.length));
      }
      assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    }
  }

  @Test
  void sequenceNumberIsAcceptedOnlyOnce() {
    SequenceWindow window = new SequenceWindow();
    assertThat(window.accept(0)).isFalse();
    assertThat(window.accept(1)).isTrue();
    assertThat(window.accept(1)).isFalse();
    assertThat(window.accept(5)).isTrue();
    assertThat(window.accept(3)).isTrue();
    assertThat(window.accept(3)).isFalse();
    assertThat(window.accept(100)).isTrue();
    assertThat(window.accept(68)).isFalse();
    assertThat(window.accept(69)).isTrue();
    assertThat(window.accept(5)).isFalse();
  }

  private static byte[] noise(Random random) {
    byte[] bytes = new byte[random.nextInt(120)];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] truncated(byte[] datagram, Random random) {
    return Arrays.copyOf(datagram, random.nextInt(datagram.length));
  }

  private static byte[] mutated(byte[] datagram, Random random) {
    byte[] copy = datagram.clone();
    for (int i = random.nextInt(3); i >= 0; i--) {
      copy[random.nextInt(copy.length)] ^= (byte) (1 << random.nextInt(8));
    }
    return random.nextInt(4) == 0 ? datagram : copy;
  }

  /** Returns a packet with a valid header, a random payload type and a random payload. */
  private static byte[] plausible(Random random) {
    int[] types = {0, 0x10, 0x12, 0x14, 0x15, 0xc0};
    byte[] payload = noise(random);
    byte[] datagram = RmcpPacket.bare(types[random.nextInt(types.length)], payload);
    if (random.nextInt(3) == 0) {
      datagram[14] = (byte) random.nextInt();
      datagram[15] = (byte) random.nextInt();
    }
    return datagram;
  }
}
