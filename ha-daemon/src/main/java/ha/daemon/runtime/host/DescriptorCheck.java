package ha.daemon.runtime.host;

import ha.core.controller.state.HostProblem;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts the file descriptors of this process. It keeps some in reserve and releases them when the
 * rest is used up, so that the replicated log, the agents and {@code hactl} keep working.
 */
final class DescriptorCheck implements AutoCloseable {
  private static final int RESERVE = 48;
  private static final int WARNING_PERCENT = 80;
  private static final Pattern LIMIT = Pattern.compile("Max open files +(\\d{1,15}) ");

  private final Deque<FileInputStream> reserve = new ArrayDeque<>();

  synchronized Optional<HostProblem> run() {
    try {
      Matcher limits = LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
      long limit = limits.find() ? Long.parseLong(limits.group(1)) : Integer.MAX_VALUE;
      long used = count() - reserve.size() + RESERVE;
      if (used + RESERVE > limit) {
        close();
      }
      if (used * 100 >= limit * WARNING_PERCENT || used + RESERVE > limit) {
        return Optional.of(
            problem(
                "it uses nearly all of the "
                    + limit
                    + " file descriptors that it is allowed to open"));
      }
      while (reserve.size() < RESERVE) {
        reserve.add(new FileInputStream("/dev/null"));
      }
      return Optional.empty();
    } catch (IOException e) {
      close();
      return Optional.of(problem(StateDiskCheck.reason(e)));
    }
  }

  private static long count() throws IOException {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.count();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static HostProblem problem(String detail) {
    long pid = ProcessHandle.current().pid();
    return new HostProblem(
        "the daemon is running out of file descriptors: " + detail,
        "without free descriptors, operations fail and the node may be fenced",
        ("see what is open (ls -l /proc/%d/fd), then raise the limit (prlimit --pid %1$d"
                + " --nofile=524288, and LimitNOFILE in had.service)")
            .formatted(pid));
  }

  /** Releases the reserve. */
  @Override
  public synchronized void close() {
    while (!reserve.isEmpty()) {
      try {
        reserve.remove().close();
      } catch (IOException e) {
        // Linux releases the descriptor even then.
      }
    }
  }
}
