package ha.agents.ip;

import ha.posix.SystemCall;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A packet(7) socket for one protocol on one interface. Java has no API for these. The kernel
 * writes the link-layer header. Needs root or CAP_NET_RAW. Stays in the network namespace of the
 * thread that opened it. Not thread-safe.
 */
public final class PacketSocket implements AutoCloseable {
  /** EtherTypes: IEEE 802 Numbers of the IANA. */
  static final int ARP = 0x0806;

  static final int IPV6 = 0x86DD;

  private static final int AF_PACKET = 17;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int SOL_SOCKET = 1;
  private static final int SO_ATTACH_FILTER = 26;
  private static final int EAGAIN = 11;
  private static final int HARDWARE_ADDRESS_BYTES = 6;
  private static final int LARGEST_PACKET = 2048;

  /** Size of {@code struct sockaddr_ll}. */
  private static final int ADDRESS_BYTES = 20;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong SIZE = ValueLayout.JAVA_LONG;
  private static final SystemCall SOCKET = SystemCall.of("socket", INT, INT, INT);
  private static final SystemCall BIND = SystemCall.of("bind", INT, ValueLayout.ADDRESS, INT);
  private static final SystemCall SEND =
      SystemCall.ofBytes("sendto", INT, ValueLayout.ADDRESS, SIZE, INT, ValueLayout.ADDRESS, INT);
  private static final SystemCall RECEIVE =
      SystemCall.ofBytes("recv", INT, ValueLayout.ADDRESS, SIZE, INT);
  private static final SystemCall OPTION =
      SystemCall.of("setsockopt", INT, INT, INT, ValueLayout.ADDRESS, INT);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private final Arena arena = Arena.ofShared();
  private final MemorySegment buffer = arena.allocate(LARGEST_PACKET);
  private final int protocol;
  private final int interfaceIndex;
  private final int descriptor;
  private boolean closed;

  private PacketSocket(int protocol, int interfaceIndex) throws IOException {
    this.protocol = protocol;
    this.interfaceIndex = interfaceIndex;
    this.descriptor = (int) call(SOCKET, AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  }

  /**
   * Opens a socket, which starts receiving immediately.
   *
   * @throws IOException if that is not permitted or there is no such interface
   */
  public static PacketSocket open(int protocol, int interfaceIndex) throws IOException {
    PacketSocket socket = new PacketSocket(protocol, interfaceIndex);
    try {
      if (protocol == IPV6) {
        socket.receiveOnlyIcmp6();
      }
      call(BIND, socket.descriptor, socket.address(new byte[0]), ADDRESS_BYTES);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** On a busy interface, other traffic would push the answers out of the receive buffer. */
  private void receiveOnlyIcmp6() throws IOException {
    // Classic BPF, each instruction as code, jump if true, jump if false, operand.
    int[][] instructions = {
      {0x30, 0, 0, 6}, // Load the byte "next header".
      {0x15, 0, 1, 58}, // Skip one instruction unless it is ICMPv6.
      {0x06, 0, 0, LARGEST_PACKET}, // Accept.
      {0x06, 0, 0, 0} // Drop.
    };
    MemorySegment code = arena.allocate(SIZE, instructions.length);
    ByteBuffer bytes = code.asByteBuffer().order(ByteOrder.nativeOrder());
    for (int[] each : instructions) {
      bytes.putShort((short) each[0]).put((byte) each[1]).put((byte) each[2]).putInt(each[3]);
    }
    MemorySegment program = arena.allocate(ValueLayout.ADDRESS, 2); // struct sock_fprog
    program.set(ValueLayout.JAVA_SHORT, 0, (short) instructions.length);
    program.setAtIndex(ValueLayout.ADDRESS, 1, code);
    call(OPTION, descriptor, SOL_SOCKET, SO_ATTACH_FILTER, program, (int) program.byteSize());
  }

  /** The field order of {@code struct sockaddr_ll}; the protocol is big-endian. */
  private MemorySegment address(byte[] hardware) {
    MemorySegment address = arena.allocate(ADDRESS_BYTES);
    address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_PACKET);
    address.set(ValueLayout.JAVA_BYTE, 2, (byte) (protocol >> 8));
    address.set(ValueLayout.JAVA_BYTE, 3, (byte) protocol);
    address.set(INT, 4, interfaceIndex);
    address.set(ValueLayout.JAVA_BYTE, 11, (byte) hardware.length);
    MemorySegment.copy(hardware, 0, address, ValueLayout.JAVA_BYTE, 12, hardware.length);
    return address;
  }

  /**
   * Sends a packet, without the link's header, to a hardware address of six bytes.
   *
   * @throws IOException if it could not be sent
   */
  void send(byte[] packet, byte[] to) throws IOException {
    if (to.length != HARDWARE_ADDRESS_BYTES) {
      throw new IllegalArgumentException("a hardware address has six bytes");
    }
    MemorySegment.copy(packet, 0, buffer, ValueLayout.JAVA_BYTE, 0, packet.length);
    call(SEND, descriptor, buffer, (long) packet.length, 0, address(to), ADDRESS_BYTES);
  }

  /**
   * A packet that has arrived, without the link's header; empty if there is none now.
   *
   * @throws IOException if the interface is gone or down
   */
  public Optional<byte[]> receive() throws IOException {
    try {
      int length = (int) call(RECEIVE, descriptor, buffer, (long) LARGEST_PACKET, MSG_DONTWAIT);
      return Optional.of(buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE));
    } catch (CallFailed e) {
      if (e.number == EAGAIN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public void close() {
    if (closed) {
      return; // The descriptor number may have been reused.
    }
    closed = true;
    try {
      call(CLOSE, descriptor);
    } catch (IOException e) {
      // The descriptor is closed anyway, and no data can be lost.
      return;
    } finally {
      arena.close();
    }
  }

  private static long call(SystemCall function, Object... arguments) throws IOException {
    SystemCall.Result result = function.call(arguments);
    if (result.value() < 0) {
      throw new CallFailed(function, result.error());
    }
    return result.value();
  }

  private static final class CallFailed extends IOException {
    private static final long serialVersionUID = 1;
    private final int number;

    CallFailed(SystemCall function, int number) {
      super(function + " failed with error " + number + meaning(number));
      this.number = number;
    }

    private static String meaning(int number) {
      return switch (number) {
        case 1 -> " (not permitted: root or CAP_NET_RAW is required)";
        case 19 -> " (there is no such interface)";
        case 100 -> " (the interface is down)";
        default -> "";
      };
    }
  }
}
