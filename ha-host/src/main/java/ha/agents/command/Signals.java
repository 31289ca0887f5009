package ha.agents.command;

import ha.posix.SystemCall;
import java.lang.foreign.ValueLayout;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/** Calls kill(2) for processes and process groups. Java itself supports only two signals. */
public final class Signals {
  public static final int TERM = 15;
  public static final int KILL = 9;

  /** Linux numbers, the same on every architecture that this runs on. */
  private static final Map<String, Integer> NUMBERS =
      Map.of(
          "HUP", 1, "INT", 2, "QUIT", 3, "ABRT", 6, "KILL", KILL, "USR1", 10, "USR2", 12, "TERM",
          TERM, "WINCH", 28);

  private static final int ESRCH = 3;
  private static final SystemCall KILL_FUNCTION =
      SystemCall.of("kill", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);

  private Signals() {}

  /** The number of a signal by its name, with or without {@code SIG}. */
  public static OptionalInt number(String name) {
    String plain = name.strip().toUpperCase(Locale.ROOT);
    Integer number = NUMBERS.get(plain.startsWith("SIG") ? plain.substring(3) : plain);
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /** True if the process exists, even as a zombie or under another user. */
  public static boolean exists(long pid) {
    return send(Math.toIntExact(pid), 0) != ESRCH;
  }

  /** Sends to one process; nothing happens if it is gone. Never to init or ourselves. */
  public static void toProcess(long pid, int signal) {
    if (pid > 1 && pid != ProcessHandle.current().pid()) {
      send(Math.toIntExact(pid), signal);
    }
  }

  /** Sends to every process of a group; nothing happens if it is gone. */
  static void toGroup(long group, int signal) {
    if (group > 1) {
      send(-Math.toIntExact(group), signal);
    }
  }

  /** Returns errno, or 0 on success. */
  private static int send(int target, int signal) {
    return KILL_FUNCTION.call(target, signal).error();
  }
}
