package ha.agents.command;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import ha.posix.SystemCall;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pipe for a program's output. A service that the program leaves in the background inherits it,
 * and dies of SIGPIPE if it writes when the pipe has no reader. So {@link #close} passes a pipe
 * that still has writers to cat(1), which outlives this process and exits with the last writer.
 */
final class OutputPipe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutputPipe.class);
  private static final SystemCall PIPE = SystemCall.of("pipe2", ADDRESS, JAVA_INT);
  private static final SystemCall POLL = SystemCall.of("poll", ADDRESS, JAVA_LONG, JAVA_INT);
  private static final SystemCall CLOSE = SystemCall.of("close", JAVA_INT);
  private static final int O_CLOEXEC = 0x80000;
  private static final short POLLHUP = 0x10;
  private static final Path CAT = Path.of("/bin/cat");

  private final Launcher launcher;
  private final int descriptor;

  /** Opens either end of the pipe, also in a child that has closed our descriptors. */
  private final File name;

  private final InputStream stream;

  private OutputPipe(Launcher launcher, int descriptor) throws IOException {
    this.launcher = launcher;
    this.descriptor = descriptor;
    this.name =
        new File("/proc/" + Files.readSymbolicLink(Path.of("/proc/self")) + "/fd/" + descriptor);
    this.stream = new FileInputStream(name);
  }

  static OutputPipe open(Launcher launcher) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment ends = arena.allocate(JAVA_INT, 2);
      if (PIPE.call(ends, O_CLOEXEC).value() < 0) {
        throw new IOException("cannot create a pipe: Too many open files");
      }
      CLOSE.call(ends.getAtIndex(JAVA_INT, 1));
      try {
        return new OutputPipe(launcher, ends.getAtIndex(JAVA_INT, 0));
      } catch (IOException e) {
        CLOSE.call(ends.getAtIndex(JAVA_INT, 0));
        throw e;
      }
    }
  }

  Redirect writeEnd() {
    return Redirect.appendTo(name);
  }

  InputStream readEnd() {
    return stream;
  }

  @Override
  public void close() {
    try {
      if (hasWriters() && !passToCat()) {
        Thread.ofPlatform().daemon().name("output").start(this::discard);
      } else {
        stream.close();
      }
    } catch (IOException e) {
      LOG.debug("Cannot close {}: {}", name, e.getMessage());
    } finally {
      CLOSE.call(descriptor);
    }
  }

  private boolean hasWriters() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment request = arena.allocate(JAVA_INT, 2); // struct pollfd
      request.set(JAVA_INT, 0, descriptor);
      POLL.call(request, 1L, 0);
      return (request.get(JAVA_SHORT, 6) & POLLHUP) == 0;
    }
  }

  private boolean passToCat() {
    try {
      // The launcher would report a missing program only by its exit code.
      if (!Files.isExecutable(CAT)) {
        throw new IOException(CAT + " is missing");
      }
      launcher.start(
          new Command(List.of(CAT.toString()), new TreeMap<>(), Optional.of(Path.of("/")), false),
          cat ->
              cat.redirectInput(name)
                  .redirectOutput(Redirect.DISCARD)
                  .redirectError(Redirect.DISCARD));
      return true;
    } catch (IOException e) {
      LOG.warn(
          "A background process may get SIGPIPE after the daemon restarts: {}", e.getMessage());
      return false;
    }
  }

  private void discard() {
    try (stream) {
      stream.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      LOG.debug("Cannot read {}: {}", name, e.getMessage());
    }
  }
}
