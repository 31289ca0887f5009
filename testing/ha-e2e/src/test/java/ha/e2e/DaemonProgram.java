package ha.e2e;

import ha.daemon.Had;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts {@code had} as {@code bin/had} does, with the classes under test. */
final class DaemonProgram {
  static final List<String> FLAGS = flags();

  /** For root only. A higher priority would starve the tests that CI runs at the same time. */
  private static final List<String> PRIORITY =
      "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/nice"))
          ? List.of("/usr/bin/nice", "-n", "-3")
          : List.of();

  /** The class path entries that a startup cache can contain. */
  private static final List<Path> JARS =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .map(Path::of)
          .filter(Files::isRegularFile)
          .toList();

  private static final List<String> CACHE = cache();

  private DaemonProgram() {}

  /** Output is added to {@code log}; {@code more} are flags of the JVM. */
  static Process start(Path config, Path log, String... more) throws IOException {
    return start(List.of(), config, log, more);
  }

  /** Starts the daemon through the wrapper command {@code by}. */
  static Process start(List<String> by, Path config, Path log, String... more) throws IOException {
    List<String> command = new ArrayList<>(by);
    command.addAll(PRIORITY);
    command.addAll(command(Had.class, more));
    command.addAll(List.of("--foreground", "--config", config.toString()));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  /** The command for one of our programs. The daemon's cache has most of their classes. */
  static List<String> command(Class<?> main, String... flags) {
    List<String> command = new ArrayList<>(List.of(java()));
    command.addAll(FLAGS);
    command.add(ProgramPath.FLAG);
    command.addAll(CACHE);
    command.addAll(List.of(flags));
    String classes = CACHE.isEmpty() ? System.getProperty("java.class.path") : classPath();
    command.addAll(List.of("-cp", classes, main.getName()));
    return command;
  }

  private static String classPath() {
    return JARS.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /**
   * Builds a startup cache as the real script does, which halves the cost of a start. The first
   * test JVM builds it while the others wait. There is no cache for class directories, as in an
   * IDE.
   */
  private static List<String> cache() {
    Path cache = Path.of("target", "had.aot").toAbsolutePath();
    if (JARS.stream().noneMatch(jar -> jar.getFileName().toString().startsWith("ha-daemon"))) {
      return List.of();
    }
    try (FileChannel file =
            FileChannel.open(
                cache.resolveSibling("had.aot.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      if (!isNewest(cache)) {
        List<String> command = new ArrayList<>(List.of(java()));
        command.addAll(FLAGS);
        command.add(ProgramPath.FLAG);
        command.addAll(
            List.of(
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTRecordTraining",
                "-XX:AOTCacheOutput=" + cache,
                "-cp",
                classPath(),
                Had.class.getName(),
                "--rehearse"));
        Tool.mustRun("", command.toArray(String[]::new));
      }
      return List.of("-XX:AOTCache=" + cache, "-Xlog:disable", "-Xlog:all=off");
    } catch (IOException e) {
      throw new UncheckedIOException("no start-up cache", e);
    }
  }

  private static boolean isNewest(Path cache) throws IOException {
    if (!Files.exists(cache)) {
      return false;
    }
    FileTime made = Files.getLastModifiedTime(cache);
    for (Path jar : JARS) {
      if (Files.getLastModifiedTime(jar).compareTo(made) >= 0) {
        return false;
      }
    }
    return true;
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** The flags of the real script, so that the two do not drift apart. */
  private static List<String> flags() {
    try {
      Matcher line =
          Pattern.compile("(?m)^jvm_flags=\"(.*)\"$").matcher(Files.readString(script()));
      if (!line.find()) {
        throw new IllegalStateException(script() + " has no jvm_flags any more");
      }
      return List.of(line.group(1).split(" +"));
    } catch (IOException e) {
      throw new IllegalStateException("cannot read " + script(), e);
    }
  }

  private static Path script() {
    Path here = Path.of("").toAbsolutePath();
    for (Path up = here; up != null; up = up.getParent()) {
      if (Files.exists(up.resolve("bin/had"))) {
        return up.resolve("bin/had");
      }
    }
    throw new IllegalStateException("no bin/had in " + here + " or above it");
  }
}
