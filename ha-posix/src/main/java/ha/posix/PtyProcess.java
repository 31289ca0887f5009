package ha.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program on its own pseudoterminal; see pty(7). If this JVM dies, the kernel sends the program
 * SIGHUP. One platform thread reads and closes. Any thread may write or kill.
 */
public final class PtyProcess implements AutoCloseable {
  private static final SystemCall OPEN = SystemCall.of("posix_openpt", JAVA_INT);
  private static final SystemCall UNLOCK = SystemCall.of("unlockpt", JAVA_INT);
  private static final SystemCall NAME = SystemCall.of("ptsname_r", JAVA_INT, ADDRESS, JAVA_LONG);
  private static final SystemCall POLL = SystemCall.of("poll", ADDRESS, JAVA_LONG, JAVA_INT);
  private static final SystemCall READ = SystemCall.ofBytes("read", JAVA_INT, ADDRESS, JAVA_LONG);
  private static final SystemCall WRITE = SystemCall.ofBytes("write", JAVA_INT, ADDRESS, JAVA_LONG);
  private static final SystemCall CLOSE = SystemCall.of("close", JAVA_INT);

  // The values for amd64 and arm64.
  private static final int O_RDWR = 2;
  private static final int O_NOCTTY = 0x100;
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;
  private static final short POLLIN = 1;
  private static final int EAGAIN = 11;

  private static final int BUFFER_BYTES = 4096;

  /**
   * The first terminal that a session leader opens becomes its controlling terminal. The child must
   * therefore open it, and the daemon must not. The shell does not interpret the arguments.
   */
  private static final String ATTACH = "exec <>\"$1\" >&0 2>&0; shift; exec \"$@\"";

  private final int descriptor;
  private final Process process;
  private boolean closed;

  private PtyProcess(int descriptor, Process process) {
    this.descriptor = descriptor;
    this.process = process;
  }

  /** The program gets only this environment. If it is missing, the terminal shows the error. */
  public static PtyProcess start(List<String> command, Map<String, String> environment)
      throws IOException {
    SystemCall.Result opened = OPEN.call(O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC);
    if (opened.value() < 0) {
      throw new IOException("cannot open a pseudoterminal (errno " + opened.error() + ")");
    }
    int descriptor = (int) opened.value();
    try {
      ProcessBuilder builder =
          new ProcessBuilder("setsid", "/bin/sh", "-c", ATTACH, "sh", unlock(descriptor))
              .redirectInput(new File("/dev/null"))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectErrorStream(true);
      builder.command().addAll(command);
      builder.environment().clear();
      builder.environment().putAll(environment);
      return new PtyProcess(descriptor, Spawn.start(builder));
    } catch (IOException | RuntimeException e) {
      CLOSE.call(descriptor);
      throw e;
    }
  }

  /** Returns the path of the program's side. */
  private static String unlock(int descriptor) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment name = arena.allocate(BUFFER_BYTES);
      if (UNLOCK.call(descriptor).value() != 0
          || NAME.call(descriptor, name, name.byteSize()).value() != 0) {
        throw new IOException("cannot unlock the pseudoterminal");
      }
      return name.getString(0);
    }
  }

  /** The next output; no bytes after the timeout; empty after the program's last output. */
  public Optional<byte[]> read(Duration timeout) {
    boolean alive = process.isAlive();
    try (Arena arena = Arena.ofConfined()) {
      // struct pollfd {int fd; short events; short revents;}
      MemorySegment wanted = arena.allocateFrom(JAVA_INT, descriptor, 0);
      wanted.set(JAVA_SHORT, Integer.BYTES, POLLIN);
      POLL.call(wanted, 1L, Math.toIntExact(timeout.toMillis()));
      MemorySegment buffer = arena.allocate(BUFFER_BYTES);
      SystemCall.Result result = READ.call(descriptor, buffer, buffer.byteSize());
      if (result.value() > 0) {
        return Optional.of(buffer.asSlice(0, result.value()).toArray(JAVA_BYTE));
      }
      return alive && result.error() == EAGAIN ? Optional.of(new byte[0]) : Optional.empty();
    }
  }

  /** Returns the number of bytes that fit into the kernel's buffer. It never blocks. */
  public synchronized int write(byte[] input) {
    if (closed) {
      return 0;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocateFrom(JAVA_BYTE, input);
      return (int) Math.max(0, WRITE.call(descriptor, buffer, buffer.byteSize()).value());
    }
  }

  /** Kills the program. The kernel then sends SIGHUP to the rest of its process group. */
  public void kill() {
    process.destroyForcibly();
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      kill();
      CLOSE.call(descriptor);
    }
  }
}
