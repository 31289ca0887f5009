package ha.agents.command;

import ha.model.system.OptionalFiles;
import ha.posix.Spawn;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts programs in sessions of their own.
 *
 * <p>That is done by {@code setsid}, which becomes the program and leaves nothing between it and
 * us. Without {@code setsid} a program shares our session; its children are found by descent then.
 */
public final class Launcher {
  /** Longest single argument or {@code name=value} of Linux: MAX_ARG_STRLEN, execve(2). */
  private static final int LONGEST_BYTES = 131_071;

  private static final Path NOTHING = Path.of("/dev/null");
  private static final String SHELTER = "oom_score_adj";

  /** Whether this process is spared when memory runs out, which its children would inherit. */
  private static final boolean SHELTERED = isSheltered();

  private final Optional<Path> setsid;
  private final Charset encoding;

  Launcher(Optional<Path> setsid, Charset encoding) {
    this.setsid = setsid;
    this.encoding = encoding;
  }

  /** With this machine's {@code setsid}, if it has one. */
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
   * Starts a program; its input is empty.
   *
   * @param streams says where its output goes
   * @throws IOException if it cannot be run, or not be given exactly what the command says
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
    ProcessBuilder builder = new ProcessBuilder(arguments);
    builder.environment().clear();
    builder.environment().putAll(command.environment());
    command.directory().ifPresent(d -> builder.directory(d.toFile()));
    builder.redirectInput(NOTHING.toFile());
    streams.accept(builder);
    Process process = Spawn.start(builder);
    if (SHELTERED) {
      makeOrdinary(process);
    }
    return process;
  }

  private static boolean isSheltered() {
    return OptionalFiles.text(Path.of("/proc/self", SHELTER)).orElse("").startsWith("-");
  }

  /** A service that leaks is to be killed before the machine's other programs are. */
  private static void makeOrdinary(Process process) {
    try {
      Files.writeString(Path.of("/proc", Long.toString(process.pid()), SHELTER), "0");
    } catch (IOException e) {
      return; // It has ended already.
    }
  }

  private static void requireName(String name) {
    if (name.isEmpty() || name.indexOf('=') >= 0 || name.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("'" + name + "' is not a valid environment variable name");
    }
  }

  /** Refuses what would not arrive as it is; the value itself may be secret. */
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
