package ha.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * A TAP interface, such as the one of a QEMU guest. The kernel removes it when it is closed, or
 * when the process ends. Needs root or CAP_NET_ADMIN. Never blocks. Not thread-safe.
 */
public final class TapDevice implements AutoCloseable {
  // The values are the same on amd64 and arm64.
  private static final int O_RDWR = 0x2;
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;
  private static final long TUNSETIFF = 0x400454caL;
  private static final long TUNSETTXFILTER = 0x400454d1L;
  private static final int IFF_TAP = 0x2;
  private static final int IFF_NO_PI = 0x1000;
  private static final int IFF_TUN_EXCL = 0x8000;
  private static final int IFNAMSIZ = 16;
  private static final int IFREQ_BYTES = 40;
  private static final int EAGAIN = 11;
  private static final long MAX_FRAME_BYTES = 2048;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
  private static final SystemCall OPEN = SystemCall.variadic("open", ValueLayout.ADDRESS, INT, INT);
  private static final SystemCall IOCTL =
      SystemCall.variadic("ioctl", INT, LONG, ValueLayout.ADDRESS);
  private static final SystemCall READ = SystemCall.ofBytes("read", INT, ValueLayout.ADDRESS, LONG);
  private static final SystemCall WRITE =
      SystemCall.ofBytes("write", INT, ValueLayout.ADDRESS, LONG);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private int descriptor;

  /**
   * Creates the interface, which is down at first.
   *
   * @param name at most 15 characters
   * @param receiver only frames for this MAC address are received, so that others cannot fill the
   *     queue
   */
  public TapDevice(String name, byte[] receiver) throws IOException {
    descriptor = -1;
    try (Arena arena = Arena.ofConfined()) {
      descriptor =
          call(OPEN, arena.allocateFrom("/dev/net/tun"), O_RDWR | O_NONBLOCK | O_CLOEXEC, 0);
      MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
      request.asSlice(0, IFNAMSIZ).setString(0, name);
      request.set(ValueLayout.JAVA_SHORT, IFNAMSIZ, (short) (IFF_TAP | IFF_NO_PI | IFF_TUN_EXCL));
      call(IOCTL, descriptor, TUNSETIFF, request);
      // struct tun_filter has the flags, the number of addresses, and the addresses.
      MemorySegment filter = arena.allocate(10, Short.BYTES);
      filter.set(ValueLayout.JAVA_SHORT, 2, (short) 1);
      filter.asSlice(4).copyFrom(MemorySegment.ofArray(receiver));
      call(IOCTL, descriptor, TUNSETTXFILTER, filter);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Passes an Ethernet frame to the host. */
  public void send(byte[] frame) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      call(
          WRITE, descriptor, arena.allocateFrom(ValueLayout.JAVA_BYTE, frame), (long) frame.length);
    }
  }

  /** Takes up to {@code limit} of the frames that have arrived. */
  public List<byte[]> receive(int limit) throws IOException {
    List<byte[]> frames = new ArrayList<>();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(MAX_FRAME_BYTES);
      while (frames.size() < limit) {
        int length = call(READ, descriptor, buffer, MAX_FRAME_BYTES);
        if (length <= 0) {
          break;
        }
        frames.add(buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE));
      }
    }
    return frames;
  }

  @Override
  public void close() {
    var _ = CLOSE.call(descriptor);
    descriptor = -1;
  }

  private static int call(SystemCall function, Object... arguments) throws IOException {
    SystemCall.Result result = function.call(arguments);
    if (result.value() < 0 && result.error() != EAGAIN) {
      throw new IOException(function + " on /dev/net/tun failed with error " + result.error());
    }
    return (int) result.value();
  }
}
