package ha.fencing.watchdog;

import ha.model.system.OptionalFiles;
import ha.posix.SystemCall;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/**
 * Locks the process's memory and gives a few time-critical threads real-time priority, so that a
 * node is not declared lost because of swapping or CPU load.
 *
 * <p>Real-time priority for the whole JVM, including its compiler threads, would starve the
 * programs that the daemon starts (see docs/development/measurements.md). Child threads and
 * processes do not inherit the priority.
 */
public final class RealTimePriority {
  private static final int MCL_CURRENT = 1;
  private static final int MCL_FUTURE = 2;
  private static final int MCL_ONFAULT = 4;
  private static final int PRIO_PROCESS = 0;
  private static final int SCHED_OTHER = 0;
  private static final int SCHED_RR = 2;
  private static final int SCHED_RESET_ON_FORK = 0x40000000;
  private static final int NICE = -10;
  private static final int HIGHEST = 99;

  /** The environment variable for the real-time priority: 1 to 99, or 0 for none. 1 is enough. */
  private static final String VARIABLE = "HAD_PRIORITY";

  /** The HotSpot thread that pauses all others for garbage collection, so it needs priority too. */
  private static final String VM_THREAD = "VM Thread";

  private static final Path ROOT_GROUP = Path.of("/sys/fs/cgroup/cpu");
  private static final String BUDGET = "cpu.rt_runtime_us";
  private static final String GROUP_ADVICE =
      "give the daemon's CPU cgroup a real-time budget (" + BUDGET + "), and ";
  private static final Path THREADS = Path.of("/proc/self/task");
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;

  private RealTimePriority() {}

  /**
   * Locks all current and future memory.
   *
   * @return a warning with advice on failure, which is not fatal
   */
  public static Optional<String> lockMemory() {
    // Locked when first touched: a heap that is reserved but never used costs nothing.
    return error(SystemCall.of("mlockall", INT).call(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT))
        .map(errno ->
            "memory is not locked (mlockall(2), error "
                + errno
                + "): set LimitMEMLOCK=infinity in the unit");
  }

  /**
   * Returns a factory for threads with real-time priority.
   *
   * @param name the thread name
   */
  public static ThreadFactory threads(String name) {
    return threads(name, RealTimePriority::comeFirst);
  }

  /**
   * Returns a factory for threads with raised, but not real-time, priority. Use it for urgent work
   * whose delay cannot cause a node to be declared lost.
   */
  public static ThreadFactory preferredThreads(String name) {
    return threads(name, RealTimePriority::prefer);
  }

  private static ThreadFactory threads(String name, Supplier<Optional<String>> priority) {
    return task ->
        Thread.ofPlatform()
            .daemon()
            .name(name)
            .unstarted(() -> {
              var _ = priority.get();
              task.run();
            });
  }

  /**
   * Gives the calling thread real-time priority, or a lower nice value as a fallback. Child threads
   * and processes do not inherit it.
   *
   * @return a warning with advice on failure, which is not fatal
   */
  public static Optional<String> comeFirst() {
    String wanted = Objects.requireNonNullElse(System.getenv(VARIABLE), "1");
    if (!wanted.matches("\\d{1,2}")) {
      return prefer()
          .or(() -> Optional.of("HAD_PRIORITY=" + wanted + " must be from 0 to " + HIGHEST));
    }
    int priority = Integer.parseInt(wanted);
    if (priority == 0) {
      return prefer();
    }
    Optional<Integer> errno = schedule(0, SCHED_RR, priority);
    if (errno.isPresent() && moveToRootGroup(0)) {
      errno = schedule(0, SCHED_RR, priority);
    }
    if (errno.isPresent()) {
      var _ = prefer();
      return Optional.of(
          "the daemon has no real-time priority (sched_setscheduler(2), error "
              + errno.get()
              + "), so this node may be fenced when it is busy: "
              + (Files.exists(ROOT_GROUP.resolve(BUDGET)) ? GROUP_ADVICE : "")
              + "run the daemon as root with CAP_SYS_NICE, or set LimitRTPRIO=1 in had.service");
    }
    vmThread()
        .filter(thread -> schedule(thread, SCHED_RR, priority).isPresent())
        .filter(RealTimePriority::moveToRootGroup)
        .ifPresent(thread -> schedule(thread, SCHED_RR, priority));
    return Optional.empty();
  }

  /**
   * With CONFIG_RT_GROUP_SCHED, as on RHEL 8, even root gets real-time priority only in a CPU
   * cgroup that has a real-time budget, and systemd gives its groups none. The thread stays in the
   * unit's groups of all other controllers. Thread 0 is the calling one.
   */
  private static boolean moveToRootGroup(int thread) {
    if (!Files.exists(ROOT_GROUP.resolve(BUDGET))) {
      return false;
    }
    try {
      Files.writeString(ROOT_GROUP.resolve("tasks"), thread + "\n", StandardOpenOption.WRITE);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static Optional<String> prefer() {
    return schedule(0, SCHED_OTHER, 0)
        .or(() -> error(SystemCall.of("setpriority", INT, INT, INT).call(PRIO_PROCESS, 0, NICE)))
        .map(errno ->
            "the daemon's priority could not be raised (setpriority(2), error "
                + errno
                + "): run as root, or set LimitNICE=-10 in the unit");
  }

  /** Sets the scheduling policy and returns any errno. Thread 0 is the calling thread. */
  private static Optional<Integer> schedule(int thread, int policy, int priority) {
    try (Arena arena = Arena.ofConfined()) {
      return error(
          SystemCall.of("sched_setscheduler", INT, INT, ValueLayout.ADDRESS)
              .call(thread, policy | SCHED_RESET_ON_FORK, arena.allocateFrom(INT, priority)));
    }
  }

  private static Optional<Integer> error(SystemCall.Result result) {
    return Optional.of(result.error()).filter(error -> error != 0);
  }

  private static Optional<Integer> vmThread() {
    return OptionalFiles.entries(THREADS, "*").stream()
        .filter(thread -> OptionalFiles.text(thread.resolve("comm")).orElse("").equals(VM_THREAD))
        .map(thread -> Integer.valueOf(thread.getFileName().toString()))
        .findFirst();
  }
}
