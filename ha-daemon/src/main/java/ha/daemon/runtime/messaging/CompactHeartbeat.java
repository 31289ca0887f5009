package ha.daemon.runtime.messaging;

import ha.membership.agreement.Build;
import ha.membership.agreement.PeerMessage;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.Position;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A compact binary heartbeat . A hub encodes, encrypts and decodes hundreds of heartbeats per
 * second.
 *
 * <p>The marker byte is followed by the sender's incarnation and the components of {@link
 * PeerMessage.Beat} in order. Numbers are varints: seven bits per byte, lowest first, with the top
 * bit set if more follow. Strings, lists and optional values start with their length. Later
 * versions may append fields.
 */
public final class CompactHeartbeat {
  /** The first byte, which distinguishes this format from JSON and gzip. */
  private static final byte MARK = 1;

  private static final int BITS = 7;
  private static final int MORE = 1 << BITS;

  private CompactHeartbeat() {}

  static boolean is(byte[] payload) {
    return payload.length > 0 && payload[0] == MARK;
  }

  public static byte[] write(Incarnation incarnation, PeerMessage.Beat beat) {
    Writer out = new Writer();
    out.number(MARK).number(incarnation.number()).number(beat.seq()).number(beat.term().number());
    out.flag(beat.leader().isPresent());
    beat.leader().ifPresent(leader -> out.text(leader.value()));
    out.number(beat.leaderIncarnation().number()).text(beat.role().name());
    out.number(beat.position().term().number()).number(beat.position().index());
    out.number(beat.commit()).number(beat.claim()).number(beat.rank());
    out.flag(beat.able()).flag(beat.leaving()).flag(beat.lastMan());
    out.number(beat.authority().toNanos()).number(beat.lease().toNanos());
    out.number(beat.echoes().size());
    beat.echoes()
        .forEach((node, echo) ->
            out.text(node.value()).number(echo.incarnation().number()).number(echo.seq()));
    out.names(beat.hears()).flag(beat.build().isPresent());
    beat.build().ifPresent(b -> out.text(b.version()).number(b.needs()).number(b.knows()));
    out.flag(beat.personal().isPresent());
    beat.personal()
        .ifPresent(p -> out.number(p.count()).flag(p.hub()).flag(p.asks()).names(p.misses()));
    return out.bytes.toByteArray();
  }

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws IllegalArgumentException if the payload is malformed
   */
  static DaemonMessage.Peer read(byte[] payload) {
    Reader in = new Reader(ByteBuffer.wrap(payload, 1, payload.length - 1));
    try {
      return new DaemonMessage.Peer(
          new Incarnation(in.number()),
          new PeerMessage.Beat(
              in.number(),
              new Term(in.number()),
              in.flag() ? Optional.of(new NodeName(in.text())) : Optional.empty(),
              new Incarnation(in.number()),
              PeerMessage.Role.valueOf(in.text()),
              new Position(new Term(in.number()), in.number()),
              in.number(),
              in.number(),
              (int) in.number(),
              in.flag(),
              in.flag(),
              in.flag(),
              Duration.ofNanos(in.number()),
              Duration.ofNanos(in.number()),
              in.echoes(),
              in.names(),
              in.flag()
                  ? Optional.of(new Build(in.text(), (int) in.number(), (int) in.number()))
                  : Optional.empty(),
              in.flag()
                  ? Optional.of(
                      new PeerMessage.Personal(in.number(), in.flag(), in.flag(), in.names()))
                  : Optional.empty()));
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("truncated heartbeat", e);
    }
  }

  private record Writer(ByteArrayOutputStream bytes) {
    Writer() {
      this(new ByteArrayOutputStream(128));
    }

    Writer number(long number) {
      long rest = number;
      for (; rest >>> BITS != 0; rest >>>= BITS) {
        bytes.write((int) rest | MORE);
      }
      bytes.write((int) rest);
      return this;
    }

    Writer flag(boolean flag) {
      return number(flag ? 1 : 0);
    }

    Writer text(String text) {
      byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
      number(utf8.length).bytes.writeBytes(utf8);
      return this;
    }

    Writer names(SortedSet<NodeName> names) {
      number(names.size());
      names.forEach(name -> text(name.value()));
      return this;
    }
  }

  private record Reader(ByteBuffer bytes) {
    long number() {
      long number = 0;
      for (int shift = 0; ; shift += BITS) {
        int next = bytes.get();
        number |= (long) (next & (MORE - 1)) << shift;
        if ((next & MORE) == 0) {
          return number;
        }
      }
    }

    boolean flag() {
      return number() != 0;
    }

    int length() {
      long length = number();
      if (length < 0 || length > bytes.remaining()) {
        throw new BufferUnderflowException();
      }
      return (int) length;
    }

    String text() {
      byte[] utf8 = new byte[length()];
      bytes.get(utf8);
      return new String(utf8, StandardCharsets.UTF_8);
    }

    SortedSet<NodeName> names() {
      SortedSet<NodeName> names = new TreeSet<>();
      for (int left = length(); left > 0; left--) {
        names.add(new NodeName(text()));
      }
      return names;
    }

    SortedMap<NodeName, PeerMessage.Echo> echoes() {
      SortedMap<NodeName, PeerMessage.Echo> echoes = new TreeMap<>();
      for (int left = length(); left > 0; left--) {
        echoes.put(new NodeName(text()), new PeerMessage.Echo(new Incarnation(number()), number()));
      }
      return echoes;
    }
  }
}
