package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PacketFragmentsTest {
  private final Random random = new Random(5);
  private final PacketFragments pieces = new PacketFragments();

  private static List<byte[]> cut(long counter, byte[] body, int room) {
    List<byte[]> cut = new ArrayList<>();
    byte[] out = new byte[room];
    for (int begin = 0; begin <= body.length; begin += room - PacketFragments.HEADER) {
      int length =
          PacketFragments.cut(counter, PacketFormat.BEAT, ByteBuffer.wrap(body), begin, room, out);
      cut.add(Arrays.copyOf(out, length));
    }
    return cut;
  }

  @Test
  void fragmentsAreReassembledInAnyOrder() {
    for (int length : new int[] {1, 399, 400, 401, 5_000, 16_384}) {
      byte[] body = new byte[length];
      random.nextBytes(body);
      List<byte[]> shuffled = cut(length, body, 100 + random.nextInt(400));
      Collections.shuffle(shuffled, random);
      byte[] last = shuffled.removeLast();
      for (byte[] piece : shuffled) {
        assertThat(pieces.add(0, 100_000, piece, 0, piece.length)).isEmpty();
      }
      PacketFragments.Reassembly whole = pieces.add(0, 100_000, last, 0, last.length).orElseThrow();
      assertThat(whole.counter).isEqualTo(length);
      assertThat(whole.content[0]).isEqualTo(PacketFormat.BEAT);
      assertThat(Arrays.copyOfRange(whole.content, 1, whole.content.length)).isEqualTo(body);
    }
  }

  @Test
  void fragmentsOfTwoLinksAreNotMixed() {
    byte[] body = new byte[1000];
    List<byte[]> one = cut(7, body, 300);
    List<byte[]> other = cut(7, body, 500);
    assertThat(pieces.add(0, 9, one.getFirst(), 0, one.getFirst().length)).isEmpty();
    for (byte[] piece : other.subList(0, other.size() - 1)) {
      assertThat(pieces.add(1, 9, piece, 0, piece.length)).isEmpty();
    }
    assertThat(pieces.add(1, 9, other.getLast(), 0, other.getLast().length)).isPresent();
  }

  @Test
  void survivesCorruptFragments() {
    byte[] good = cut(7, new byte[1000], 300).getFirst();
    for (int i = 0; i < 100_000; i++) {
      byte[] bad = Arrays.copyOf(good, random.nextInt(good.length + 1));
      if (bad.length > 0) {
        bad[random.nextInt(Math.min(bad.length, PacketFragments.HEADER))] = (byte) random.nextInt();
      }
      Optional<PacketFragments.Reassembly> whole =
          pieces.add(0, 1 + random.nextInt(20), bad, 0, bad.length);
      assertThat(whole.map(w -> w.content.length).orElse(1)).isPositive();
    }
  }
}
