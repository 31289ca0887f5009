package ha.agents.command;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import ha.posix.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Reports the exit of a process that is not our child, without polling. Thread-safe. */
public final class ProcessExits {
  /** glibc has a function for pidfd_open(2) only since 2.36. */
  private static final SystemCall SYSCALL =
      SystemCall.variadic("syscall", JAVA_LONG, JAVA_LONG, JAVA_LONG);

  private static final SystemCall POLL = SystemCall.of("poll", ADDRESS, JAVA_LONG, JAVA_INT);
  private static final SystemCall CLOSE = SystemCall.of("close", JAVA_INT);

  /** The same on x86-64 and arm64. */
  private static final long PIDFD_OPEN = 434;

  private static final short POLLIN = 1;

  /** For Linux before 5.3. */
  private static final Duration FALLBACK_INTERVAL = Duration.ofMillis(100);

  private static final Map<Long, CompletableFuture<Boolean>> EXITS = new ConcurrentHashMap<>();

  private ProcessExits() {}

  /** Runs {@code action} after the exit. One thread waits for each process. */
  public static void afterExit(long pid, Runnable action) {
    var _ =
        EXITS
            .computeIfAbsent(
                pid,
                _ ->
                    CompletableFuture.supplyAsync(
                        () -> await(pid), Thread.ofPlatform().daemon().name("exit " + pid)::start))
            .thenRun(action);
  }

  private static boolean await(long pid) {
    try {
      while (Signals.exists(pid) && !awaitDescriptor(pid)) {
        Pause.of(FALLBACK_INTERVAL);
      }
      return true;
    } catch (InterruptedException e) {
      return false;
    } finally {
      EXITS.remove(pid);
    }
  }

  /** False after an error. */
  private static boolean awaitDescriptor(long pid) {
    int descriptor = (int) SYSCALL.call(PIDFD_OPEN, pid, 0L).value();
    if (descriptor < 0) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment request = arena.allocate(JAVA_INT, 2); // struct pollfd
      request.set(JAVA_INT, 0, descriptor);
      request.set(JAVA_SHORT, 4, POLLIN);
      return POLL.call(request, 1L, -1).value() == 1;
    } finally {
      CLOSE.call(descriptor);
    }
  }
}
