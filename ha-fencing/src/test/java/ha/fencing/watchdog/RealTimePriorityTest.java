package ha.fencing.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ha.testing.NeedsRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RealTimePriorityTest {
  /** Field indexes in a process's stat file (proc(5)), counted from the third field. */
  private static final int NICE = 16;

  private static final int POLICY = 38;

  private static final String ROUND_ROBIN = "2";
  private static final String GRANTED = "granted";

  /** Runs in a separate process, because the priority and the memory lock are never released. */
  @Test
  void settingsThatAreNotRefusedAreActive() throws IOException, InterruptedException {
    run(List.of());
  }

  /** systemd creates such a group on RHEL 8 as soon as any unit has a CPU setting. */
  @Test
  @NeedsRoot
  void aCpuGroupWithoutRealTimeBudgetIsNoObstacle() throws IOException, InterruptedException {
    Path root = Path.of("/sys/fs/cgroup/cpu");
    assumeTrue(
        Files.isWritable(root.resolve("cpu.rt_runtime_us"))
            && read(Path.of("/proc/self/cgroup")).matches("(?s).*:cpu(,cpuacct)?:/\n.*")
            && run(List.of()).contains(GRANTED),
        "needs root in the root CPU cgroup, cgroup v1 and CONFIG_RT_GROUP_SCHED");
    Path group = Files.createDirectory(root.resolve("had-test-" + ProcessHandle.current().pid()));
    try {
      String enter = "echo $$ >" + group.resolve("cgroup.procs") + " && exec \"$@\"";
      assertThat(run(List.of("/bin/sh", "-c", enter, "sh"))).contains(GRANTED);
    } finally {
      Files.delete(group);
    }
  }

  private static List<String> run(List<String> wrapper) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(wrapper);
    command.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-Xmx64m",
            "-cp",
            System.getProperty("java.class.path"),
            RealTimePriorityTest.class.getName()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> said = process.inputReader().lines().toList();
    assertThat(process.waitFor()).as(said.toString()).isZero();
    return said;
  }

  /** Requests the priority and the memory lock, and checks them with the kernel. */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (RealTimePriority.lockMemory().isEmpty()) {
      String status = Files.readString(Path.of("/proc/self/status"));
      long locked = Long.parseLong(status.replaceFirst("(?s).*VmLck:\\s*(\\d+) kB.*", "$1"));
      require(locked > 1000, "locked: " + locked);
    }
    Optional<String> refused = RealTimePriority.comeFirst();
    System.out.println(refused.orElse(GRANTED));
    if (refused.isEmpty()) {
      require(fields(ownStat())[POLICY].equals(ROUND_ROBIN), "the thread does not come first");
      require(vmThread()[POLICY].equals(ROUND_ROBIN), "whoever stops it does not come first");
    }
    Process child = new ProcessBuilder("cat", "/proc/self/stat").start();
    String stat = child.inputReader().readLine();
    require(fields(stat)[POLICY].equals("0"), "its child comes first: " + stat);
    // The value is above 0 if the tests themselves run under nice.
    require(Integer.parseInt(fields(stat)[NICE]) >= 0, "its child is preferred: " + stat);
    AtomicReference<String> sibling = new AtomicReference<>("");
    Thread thread = Thread.ofPlatform().start(() -> sibling.set(ownStat()));
    Thread first =
        RealTimePriority.threads("first")
            .newThread(() ->
                require(
                    refused.isPresent() || fields(ownStat())[POLICY].equals(ROUND_ROBIN),
                    "not first"));
    AtomicReference<Throwable> failure = new AtomicReference<>();
    first.setUncaughtExceptionHandler((t, e) -> failure.set(e));
    first.start();
    thread.join();
    first.join();
    require(fields(sibling.get())[POLICY].equals("0"), "what it starts comes first, too");
    require(failure.get() == null, String.valueOf(failure.get()));
  }

  private static String[] vmThread() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      return threads
          .map(t -> read(t.resolve("stat")))
          .filter(stat -> stat.contains("(VM Thread)"))
          .map(RealTimePriorityTest::fields)
          .findFirst()
          .orElseThrow();
    }
  }

  private static String ownStat() {
    return read(Path.of("/proc/thread-self/stat"));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From the third field of proc(5) on. */
  private static String[] fields(String stat) {
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw new IllegalStateException(what);
    }
  }
}
