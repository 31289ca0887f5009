package ha.agents.command;

import ha.host.ToolEnvironment;
import ha.model.system.OptionalFiles;
import ha.posix.Spawn;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Starts each program in its own session.
 *
 * <p>Uses {@code setsid}, which execs the program and leaves no intermediate process. Without
 * {@code setsid}, a program shares our session, and its children are found by parent PID.
 */
public final class Launcher {
  /** The Linux limit for one argument or {@code name=value} (MAX_ARG_STRLEN in execve(2)). */
  private static final int LONGEST_BYTES = 131_071;

  private static final Path NOTHING = Path.of("/dev/null");
  private static final String SHELTER = "oom_score_adj";

  /** True if this process is protected from the OOM killer. Children would inherit that. */
  private static final boolean SHELTERED = isSheltered();

  private final Optional<Path> setsid;
  private final Charset encoding;

  Launcher(Optional<Path> setsid, Charset encoding) {
    this.setsid = setsid;
    this.encoding = encoding;
  }

  /** Uses {@code setsid} if it is installed. */
  public static Launcher system() {
    return new Launcher(
        found("setsid"), Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8")));
  }

  private static Optional<Path> found(String program) {
    return List.of("/usr/bin/", "/bin/").stream()
        .map(directory -> Path.of(directory + program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Whether programs get sessions of their own. */
  public boolean ownSessions() {
    return setsid.isPresent();
  }

  /**
   * Starts a program with empty input.
   *
   * @param streams sets up the output redirection
   * @throws IOException if it cannot be run, or an argument or variable cannot be passed unchanged
   */
  public Process start(Command command, Consumer<ProcessBuilder> streams) throws IOException {
    List<String> arguments = new ArrayList<>();
    setsid.ifPresent(s -> arguments.add(s.toString()));
    if (setsid.isPresent() && command.arguments().getFirst().startsWith("-")) {
      throw new IOException("a program's path must not begin with '-'");
    }
    arguments.addAll(command.arguments());
    for (String argument : arguments) {
      requirePassable("an argument", argument);
    }
    command.environment().forEach((name, value) -> requireName(name));
    for (var entry : command.environment().entrySet()) {
      requirePassable("variable " + entry.getKey(), entry.getKey() + "=" + entry.getValue());
    }
    ProcessBuilder builder = new ProcessBuilder(command.arguments());
    builder.environment().clear();
    builder.environment().putAll(command.environment());
    command.directory().ifPresent(d -> builder.directory(d.toFile()));
    builder.redirectInput(NOTHING.toFile());
    streams.accept(builder);
    Optional<Process> direct =
        systemTool(command).flatMap(file -> Spawn.tryInNewSession(file, builder));
    Process process = direct.isPresent() ? direct.get() : Spawn.start(builder.command(arguments));
    if (SHELTERED) {
      makeOrdinary(process);
    }
    return process;
  }

  /**
   * The file of one of the host's own tools. It starts without {@code setsid}, which costs as much
   * as a small tool. Any other program may be on a file system that hangs.
   */
  private Optional<String> systemTool(Command command) {
    String name = command.arguments().getFirst();
    return ownSessions()
            && !name.contains("/")
            && command.environment().equals(ToolEnvironment.VARIABLES)
        ? Stream.of(ToolEnvironment.PATH.split(":"))
            .map(directory -> directory + "/" + name)
            .filter(file -> new File(file).canExecute())
            .findFirst()
        : Optional.empty();
  }

  private static boolean isSheltered() {
    return OptionalFiles.text(Path.of("/proc/self", SHELTER)).orElse("").startsWith("-");
  }

  /** Removes the inherited OOM protection, so a leaking service is killed before other programs. */
  private static void makeOrdinary(Process process) {
    try {
      Files.writeString(Path.of("/proc", Long.toString(process.pid()), SHELTER), "0");
    } catch (IOException e) {
      return; // The process has already exited.
    }
  }

  private static void requireName(String name) {
    if (name.isEmpty() || name.indexOf('=') >= 0 || name.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("'" + name + "' is not a valid environment variable name");
    }
  }

  /**
   * Rejects a value that cannot be passed unchanged. Errors omit the value, which may be secret.
   */
  private void requirePassable(String what, String value) throws IOException {
    if (value.indexOf('\0') >= 0) {
      throw new IOException(
          what + " contains a NUL character, which cannot be passed to a program");
    }
    if (!encoding.newEncoder().canEncode(value)) {
      throw new IOException(
          what
              + " contains characters that cannot be represented in the encoding "
              + encoding
              + "; run the daemon with LC_ALL=C.UTF-8");
    }
    int bytes = value.getBytes(encoding).length;
    if (bytes > LONGEST_BYTES) {
      throw new IOException(what + " has " + bytes + " bytes; the maximum is " + LONGEST_BYTES);
    }
  }
}
