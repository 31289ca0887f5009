package ha.setup.preflight;

import ha.agents.command.Pause;
import ha.posix.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Accesses the BMC through the kernel driver, with the 64-bit layout of {@code linux/ipmi.h}. Not
 * thread-safe.
 */
final class KernelBmc implements BmcDriver, AutoCloseable {
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
  private static final ValueLayout.OfShort SHORT = ValueLayout.JAVA_SHORT;
  private static final ValueLayout.OfByte BYTE = ValueLayout.JAVA_BYTE;

  private static final SystemCall OPEN = SystemCall.variadic("open", ValueLayout.ADDRESS, INT);
  private static final SystemCall IOCTL =
      SystemCall.variadic("ioctl", INT, LONG, ValueLayout.ADDRESS);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private static final int O_RDWR = 2;
  private static final int O_CLOEXEC = 0x80000;
  private static final long SEND = 0x8028690dL;
  private static final long RECEIVE = 0xc030690bL;

  /** The structure sizes in bytes. */
  private static final int REQUEST = 40;

  private static final int ANSWER = 48;
  private static final int SYSTEM_INTERFACE = 0x0c;
  private static final short BMC_CHANNEL = 0x0f;
  private static final int LONGEST = 272;

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration STEP = Duration.ofMillis(10);

  private final int descriptor;
  private long number;

  /** After one timeout, no further requests are sent. */
  private boolean silent;

  private KernelBmc(int descriptor) {
    this.descriptor = descriptor;
  }

  /** Opens the first one; empty if there is none, or only root may. */
  static Optional<KernelBmc> open() {
    return Stream.of("/dev/ipmi0", "/dev/ipmi/0", "/dev/ipmidev/0")
        .filter(device -> Files.exists(Path.of(device)))
        .findFirst()
        .flatMap(KernelBmc::open);
  }

  private static Optional<KernelBmc> open(String device) {
    try (Arena arena = Arena.ofConfined()) {
      SystemCall.Result opened = OPEN.call(arena.allocateFrom(device), O_RDWR | O_CLOEXEC);
      return opened.value() < 0
          ? Optional.empty()
          : Optional.of(new KernelBmc((int) opened.value()));
    }
  }

  @Override
  public Optional<byte[]> ask(int networkFunction, int command, int... data) {
    number++;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocate(Math.max(1, data.length));
      for (int i = 0; i < data.length; i++) {
        bytes.set(BYTE, i, (byte) data[i]);
      }
      MemorySegment address = arena.allocate(8, 8);
      address.set(INT, 0, SYSTEM_INTERFACE);
      address.set(SHORT, 4, BMC_CHANNEL);
      MemorySegment request = arena.allocate(REQUEST, 8);
      request.set(ValueLayout.ADDRESS, 0, address);
      request.set(INT, 8, 8);
      request.set(LONG, 16, number);
      message(request, 24, networkFunction, command, data.length, bytes);
      return !silent && IOCTL.call(descriptor, SEND, request).value() >= 0
          ? receive(arena)
          : Optional.empty();
    }
  }

  private static void message(
      MemorySegment in, int at, int networkFunction, int command, int length, MemorySegment data) {
    in.set(BYTE, at, (byte) networkFunction);
    in.set(BYTE, at + 1, (byte) command);
    in.set(SHORT, at + 2, (short) length);
    in.set(ValueLayout.ADDRESS, at + 8, data);
  }

  private Optional<byte[]> receive(Arena arena) {
    MemorySegment data = arena.allocate(LONGEST);
    MemorySegment from = arena.allocate(64, 8);
    MemorySegment answer = arena.allocate(ANSWER, 8);
    for (long tries = TIMEOUT.dividedBy(STEP); tries > 0; tries--) {
      answer.set(ValueLayout.ADDRESS, 8, from);
      answer.set(INT, 16, 64);
      message(answer, 32, 0, 0, LONGEST, data);
      boolean any = IOCTL.call(descriptor, RECEIVE, answer).value() >= 0;
      if (any && answer.get(LONG, 24) == number) {
        int length = Short.toUnsignedInt(answer.get(SHORT, 34));
        byte[] all = data.asSlice(0, Math.min(length, LONGEST)).toArray(BYTE);
        return all.length > 0 && all[0] == 0
            ? Optional.of(Arrays.copyOfRange(all, 1, all.length))
            : Optional.empty();
      }
      try {
        Pause.of(any ? Duration.ZERO : STEP);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    silent = true;
    return Optional.empty();
  }

  @Override
  public void close() {
    CLOSE.call(descriptor);
  }
}
