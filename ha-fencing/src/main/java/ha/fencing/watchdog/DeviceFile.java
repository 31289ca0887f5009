package ha.fencing.watchdog;

import ha.posix.SystemCall;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/** A native file descriptor with ioctl(2), which Java's file API lacks. Not thread-safe. */
final class DeviceFile implements WatchdogFile {
  private static final int O_WRONLY = 1;
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final SystemCall OPEN = SystemCall.variadic("open", ValueLayout.ADDRESS, INT);
  private static final SystemCall IOCTL =
      SystemCall.variadic("ioctl", INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS);
  private static final SystemCall WRITE =
      SystemCall.ofBytes("write", INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private final Path path;
  private final int descriptor;
  private boolean closed;

  private DeviceFile(Path path, int flags) throws IOException {
    this.path = path;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment name = arena.allocateFrom(path.toString());
      this.descriptor = (int) call(OPEN, name, O_WRONLY | O_CLOEXEC | flags);
    }
  }

  /** Opens the file for writing. */
  static DeviceFile open(Path path) throws IOException {
    return new DeviceFile(path, 0);
  }

  /** Opens the file for nonblocking writes. */
  static DeviceFile openWithoutWaiting(Path path) throws IOException {
    return new DeviceFile(path, O_NONBLOCK);
  }

  @Override
  public int control(long request, int number) throws IOException {
    try (Arena own = Arena.ofConfined()) {
      MemorySegment value = own.allocateFrom(INT, number);
      call(IOCTL, descriptor, request, value);
      return value.get(INT, 0);
    }
  }

  @Override
  public byte[] ask(long request, int bytes) throws IOException {
    try (Arena own = Arena.ofConfined()) {
      MemorySegment answer = own.allocate(bytes, 8);
      call(IOCTL, descriptor, request, answer);
      return answer.toArray(ValueLayout.JAVA_BYTE);
    }
  }

  @Override
  public void write(byte value) throws IOException {
    try (Arena own = Arena.ofConfined()) {
      MemorySegment bytes = own.allocateFrom(ValueLayout.JAVA_BYTE, value);
      call(WRITE, descriptor, bytes, 1L);
    }
  }

  @Override
  public void close() throws IOException {
    if (closed) {
      return; // The descriptor number may have been reused.
    }
    closed = true;
    call(CLOSE, descriptor);
  }

  private long call(SystemCall function, Object... arguments) throws IOException {
    SystemCall.Result result = function.call(arguments);
    if (result.value() < 0) {
      throw new CallFailed(path, function, result.error());
    }
    return result.value();
  }

  /** A failed system call, with its errno(3). */
  static final class CallFailed extends IOException {
    private static final long serialVersionUID = 1;
    private final int number;

    CallFailed(Path path, SystemCall function, int number) {
      super(path + ": " + function + " failed: " + meaning(number));
      this.number = number;
    }

    int number() {
      return number;
    }

    private static String meaning(int number) {
      return switch (number) {
        case 1, 13 -> "not permitted; root privileges are required";
        case 6 -> "the pipe has no reader";
        case 16 -> "in use, for example by systemd (RuntimeWatchdogSec) or sbd";
        case 19 -> "there is no such device; is its driver loaded?";
        case 22 -> "the device does not accept that value";
        case 25 -> "not a watchdog device";
        case 32 -> "the reader has closed the pipe";
        default -> "error " + number;
      };
    }
  }
}
