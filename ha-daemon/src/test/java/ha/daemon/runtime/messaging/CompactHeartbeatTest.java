package ha.daemon.runtime.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ha.membership.agreement.Build;
import ha.membership.agreement.PeerMessage;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.ledger.Position;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The compact heartbeat format must be compatible between versions. */
class CompactHeartbeatTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation INCARNATION = new Incarnation(1_767_225_600_000L);

  static final PeerMessage.Beat FULL =
      new PeerMessage.Beat(
          300,
          new Term(7),
          Optional.of(ALICE),
          new Incarnation(9),
          PeerMessage.Role.LEADING,
          new Position(new Term(6), 1000),
          999,
          -5,
          1,
          true,
          false,
          true,
          Duration.ofMillis(700),
          Duration.ofMillis(800),
          new TreeMap<>(Map.of(BOB, new PeerMessage.Echo(new Incarnation(11), 12))),
          new TreeSet<>(Set.of(ALICE, BOB)),
          Optional.of(new Build("1.0", 3, 4)),
          Optional.of(new PeerMessage.Personal(13, false, true, new TreeSet<>(Set.of(BOB)))));

  private static final PeerMessage.Beat BARE =
      new PeerMessage.Beat(
          Long.MAX_VALUE,
          Term.NONE,
          Optional.empty(),
          Incarnation.UNKNOWN,
          PeerMessage.Role.FREE,
          Position.START,
          0,
          Long.MIN_VALUE,
          -1,
          false,
          true,
          false,
          Duration.ofNanos(-1),
          Duration.ofDays(1),
          new TreeMap<>(),
          new TreeSet<>(),
          Optional.empty(),
          Optional.empty());

  @Test
  void decodesToTheSameMessageAsJson() {
    for (PeerMessage.Beat beat : new PeerMessage.Beat[] {FULL, BARE}) {
      DaemonMessage said = new DaemonMessage.Peer(INCARNATION, beat);
      assertThat(MessageAdapter.read(CompactHeartbeat.write(INCARNATION, beat)))
          .isEqualTo(said)
          .isEqualTo(MessageAdapter.read(Json.bytes(said)));
    }
  }

  @Test
  void encodingIsStable() {
    assertThat(HexFormat.of().formatHex(CompactHeartbeat.write(INCARNATION, FULL)))
        .isEqualTo(
            "0180d0eab6b733ac02070105616c69636509074c454144494e4706e807e707fbffffff"
                + "ffffffffff010101000180cee4cd028090bcfd020103626f620b0c0205616c69636503"
                + "626f620103312e300304010d00010103626f62");
  }

  @Test
  void ignoresBytesAppendedByALaterVersion() {
    byte[] bytes = CompactHeartbeat.write(INCARNATION, FULL);
    assertThat(CompactHeartbeat.read(Arrays.copyOf(bytes, bytes.length + 9)).message())
        .isEqualTo(FULL);
  }

  @Test
  void truncatedHeartbeatIsRejected() {
    byte[] bytes = CompactHeartbeat.write(INCARNATION, FULL);
    for (int length = 1; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThatIllegalArgumentException().isThrownBy(() -> CompactHeartbeat.read(part));
    }
  }
}
