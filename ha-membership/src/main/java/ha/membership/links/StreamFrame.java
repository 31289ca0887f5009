package ha.membership.links;

import java.nio.ByteBuffer;
import java.util.Optional;

/** A frame of a {@link PeerStream}. */
sealed interface StreamFrame {
  /** The maximum payload of a part, in bytes. */
  int PART = 16 << 10;

  /** The value of the total-length field in every part of a message after the first. */
  int LATER = -1;

  byte KIND_PART = 1;
  byte KIND_TAKEN = 2;
  int PART_HEADER = 1 + 4 + 8 + 4;
  int TAKEN_LENGTH = 1 + 4 + 8;

  /**
   * A part of a message.
   *
   * @param epoch the stream's generation; a higher value restarts the stream
   * @param number the zero-based sequence number in the stream
   * @param total the message length in the first part, otherwise {@link #LATER}
   * @param payload valid only while the frame is being processed
   */
  record Part(int epoch, long number, int total, ByteBuffer payload) implements StreamFrame {}

  /** Acknowledges all parts before {@code next}. */
  record Ack(int epoch, long next) implements StreamFrame {}

  static byte[] part(int epoch, long number, int total, byte[] message, int offset, int length) {
    return ByteBuffer.allocate(PART_HEADER + length)
        .put(KIND_PART)
        .putInt(epoch)
        .putLong(number)
        .putInt(total)
        .put(message, offset, length)
        .array();
  }

  static byte[] ack(int epoch, long next) {
    return ByteBuffer.allocate(TAKEN_LENGTH).put(KIND_TAKEN).putInt(epoch).putLong(next).array();
  }

  /** Decodes a frame; empty if it is malformed. */
  static Optional<StreamFrame> decode(byte[] array, int offset, int length) {
    if (length == TAKEN_LENGTH && array[offset] == KIND_TAKEN) {
      return Optional.of(
          new Ack(BigEndian.intAt(array, offset + 1), BigEndian.longAt(array, offset + 5)));
    }
    if (length < PART_HEADER || length > PART_HEADER + PART || array[offset] != KIND_PART) {
      return Optional.empty();
    }
    int total = BigEndian.intAt(array, offset + 13);
    if (total < LATER || total > Links.MAX_MESSAGE) {
      return Optional.empty();
    }
    return Optional.of(
        new Part(
            BigEndian.intAt(array, offset + 1),
            BigEndian.longAt(array, offset + 5),
            total,
            ByteBuffer.wrap(array, offset + PART_HEADER, length - PART_HEADER)));
  }
}
