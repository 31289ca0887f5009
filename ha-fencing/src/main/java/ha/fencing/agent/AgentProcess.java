package ha.fencing.agent;

import ha.fencing.device.Deadline;
import ha.posix.Spawn;
import ha.posix.SystemCall;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Runs an agent in its own session, with no arguments and a minimal environment. Parameters go to
 * standard input. The whole process group is killed when the agent exits or the deadline passes.
 */
final class AgentProcess {
  private static final int OUTPUT_LIMIT = 512 * 1024;
  private static final Duration DRAIN = Duration.ofSeconds(1);
  private static final Map<String, String> ENVIRONMENT =
      Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C", "HOME", "/");

  private static final int SIGKILL = 9;
  private static final SystemCall KILL =
      SystemCall.of("kill", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);

  private AgentProcess() {}

  static AgentRun run(Path program, byte[] input, Deadline deadline) {
    // setsid execs the program, so the child's process ID is also the process group ID.
    ProcessBuilder builder = new ProcessBuilder("setsid", program.toString());
    builder.environment().clear();
    builder.environment().putAll(ENVIRONMENT);
    builder.directory(Path.of("/").toFile());
    Process process;
    try {
      process = Spawn.start(builder);
    } catch (IOException e) {
      return new AgentRun(OptionalInt.empty(), "", "cannot be started: " + e.getMessage(), false);
    }
    Drain output = new Drain(process.getInputStream());
    Drain errors = new Drain(process.getErrorStream());
    Thread.ofPlatform().daemon().start(() -> feed(process, input));
    boolean ended = false;
    try {
      ended = process.waitFor(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      kill(process);
    }
    AgentRun run =
        new AgentRun(
            ended ? OptionalInt.of(process.exitValue()) : OptionalInt.empty(),
            output.text(),
            errors.text());
    process.destroyForcibly(); // Closes the streams in case a stray child keeps them open.
    return run;
  }

  private static void kill(Process process) {
    List<ProcessHandle> strays = process.isAlive() ? process.descendants().toList() : List.of();
    KILL.call(-Math.toIntExact(process.pid()), SIGKILL);
    // The group may not exist yet. Use the handle, because Process would discard unread output.
    process.toHandle().destroyForcibly();
    strays.forEach(ProcessHandle::destroyForcibly);
  }

  private static void feed(Process process, byte[] input) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(input);
    } catch (IOException e) {
      // The agent exited without reading all input. Its exit code reports any failure.
    }
  }

  /** Reads a stream to its end, keeping the first part. */
  private static final class Drain {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final Thread thread;

    Drain(InputStream in) {
      thread = Thread.ofPlatform().daemon().start(() -> read(in));
    }

    private void read(InputStream in) {
      byte[] buffer = new byte[8192];
      try (in) {
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
          synchronized (kept) {
            kept.write(buffer, 0, Math.min(n, OUTPUT_LIMIT - kept.size()));
          }
        }
      } catch (IOException e) {
        // The stream was closed with the process.
      }
    }

    String text() {
      try {
        thread.join(DRAIN);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      synchronized (kept) {
        return kept.toString(StandardCharsets.UTF_8);
      }
    }
  }
}
