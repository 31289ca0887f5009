package ha.agents.command;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import ha.posix.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reports the exits of processes that are not our children. One thread waits for all of them.
 * Thread-safe.
 */
public final class ProcessExits {
  /** glibc has a function for pidfd_open(2) only since 2.36. */
  private static final SystemCall SYSCALL =
      SystemCall.variadic("syscall", JAVA_LONG, JAVA_LONG, JAVA_LONG);

  private static final SystemCall CONTROL =
      SystemCall.of("epoll_ctl", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);
  private static final SystemCall WAIT =
      SystemCall.of("epoll_wait", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
  private static final SystemCall CLOSE = SystemCall.of("close", JAVA_INT);

  // These numbers are the same on x86-64 and arm64.
  private static final long PIDFD_OPEN = 434;
  private static final int EPOLL_CLOEXEC = 0x80000;
  private static final int EPOLL_CTL_ADD = 1;
  private static final int READABLE_ONCE = 1 | (1 << 30);

  /** Within {@code epoll_event.data}, which begins at 4 on x86-64 and at 8 on arm64. */
  private static final int PID_OFFSET = 8;

  /** For Linux before 5.3. */
  private static final Duration FALLBACK_INTERVAL = Duration.ofMillis(100);

  private static final int EPOLL =
      (int) SystemCall.of("epoll_create1", JAVA_INT).call(EPOLL_CLOEXEC).value();

  private static final Map<Long, Awaited> AWAITED = new HashMap<>();

  static {
    if (EPOLL >= 0) {
      Thread.ofPlatform().daemon().name("exits").start(ProcessExits::awaitAll);
    }
  }

  private record Awaited(int descriptor, List<Runnable> actions) {}

  private ProcessExits() {}

  /** Runs {@code action} on a new thread after the exit. */
  public static synchronized void afterExit(long pid, Runnable action) {
    AWAITED.computeIfAbsent(pid, ProcessExits::register).actions().add(action);
  }

  private static Awaited register(long pid) {
    int descriptor = (int) SYSCALL.call(PIDFD_OPEN, pid, 0L).value();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment event = arena.allocate(JAVA_LONG, 2);
      event.set(JAVA_INT, 0, READABLE_ONCE);
      event.set(JAVA_INT, PID_OFFSET, (int) pid);
      if (CONTROL.call(EPOLL, EPOLL_CTL_ADD, descriptor, event).value() < 0) {
        Thread.startVirtualThread(() -> poll(pid));
      }
    }
    return new Awaited(descriptor, new ArrayList<>());
  }

  private static void awaitAll() {
    MemorySegment event = Arena.global().allocate(JAVA_LONG, 2);
    while (true) {
      if (WAIT.call(EPOLL, event, 1, -1).value() == 1) {
        exited(event.get(JAVA_INT, PID_OFFSET));
      }
    }
  }

  private static void poll(long pid) {
    try {
      while (Signals.exists(pid)) {
        Pause.of(FALLBACK_INTERVAL);
      }
      exited(pid);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static synchronized void exited(long pid) {
    Awaited process = Objects.requireNonNull(AWAITED.remove(pid));
    CLOSE.call(process.descriptor());
    process.actions().forEach(Thread::startVirtualThread);
  }
}
