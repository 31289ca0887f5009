package ha.agents;

import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs system tools for agents. */
public final class Tools {
  /** The search path for programs. Tests set the property to hide the tools of their host. */
  public static final String PATH =
      System.getProperty("ha.path", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");

  private static final int LONGEST_REASON = 400;

  private Tools() {}

  /** A fixed environment that keeps the output untranslated, so that it can be parsed. */
  public static SortedMap<String, String> environment() {
    return new TreeMap<>(Map.of("PATH", PATH, "LC_ALL", "C.UTF-8"));
  }

  /** A command that runs in {@link #environment()}. */
  public static Command command(String program, String... arguments) {
    List<String> words = new ArrayList<>(List.of(program));
    words.addAll(List.of(arguments));
    return Command.of(words, environment());
  }

  /** Finds an executable file by path or by name. */
  public static Optional<Path> find(String program) {
    return find(program, PATH);
  }

  /** Finds an executable file with the given search path. */
  public static Optional<Path> find(String program, String path) {
    List<Path> places =
        program.contains("/")
            ? List.of(Path.of(program))
            : List.of(path.split(":")).stream().map(d -> Path.of(d).resolve(program)).toList();
    return places.stream().filter(f -> Files.isRegularFile(f) && Files.isExecutable(f)).findFirst();
  }

  /** Success for exit code 0, otherwise a failure with the last line of output. */
  public static AgentResult result(AgentCall call, Command command, CommandOutcome outcome) {
    return outcome instanceof CommandOutcome.Exited exited
        ? exited.code() == 0
            ? AgentResult.OK
            : AgentResult.failed(
                command + " exited with code " + exited.code() + said(exited.output()))
        : unfinished(call, command, outcome);
  }

  /** Runs a program, and returns its output if the exit code is 0. */
  public static Seen<String> output(AgentCall call, Command command) throws InterruptedException {
    return output(call, command, call.run(command));
  }

  /** The output of a finished program, if the exit code is 0. */
  public static Seen<String> output(AgentCall call, Command command, CommandOutcome outcome) {
    return outcome instanceof CommandOutcome.Exited exited && exited.code() == 0
        ? new Seen.Known<>(exited.output())
        : new Seen.Unclear<>(unfinished(call, command, outcome));
  }

  /** The result for a program that did not succeed. It is never "not running". */
  public static AgentResult unfinished(AgentCall call, Command command, CommandOutcome outcome) {
    return switch (outcome) {
      case CommandOutcome.Exited exited ->
          new Unknown(command + " exited with code " + exited.code() + said(exited.output()));
      case CommandOutcome.Expired expired ->
          new TimedOut(command + ": " + expired.sentence(call.timeout()));
      case CommandOutcome.Signalled signalled ->
          new Unknown(command + " was killed by signal " + signalled.signal());
      case CommandOutcome.NotStarted not ->
          call.operation() == Operation.START && !not.passes()
              ? new Failed(Kind.NOT_INSTALLED, not.reason())
              : new Unknown(not.reason());
    };
  }

  /**
   * A message suffix with the last three distinct lines of a log; empty if there are none.
   * Duplicates are dropped because a retried program repeats its output.
   */
  public static String lastWrote(String log) {
    List<String> lines = log.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    String words =
        String.join(" | ", lines.reversed().stream().distinct().limit(3).toList().reversed());
    return words.isEmpty() ? "" : "; last output: " + words;
  }

  /** A message suffix with the last line of the output; empty if there is none. */
  public static String said(String output) {
    String last =
        output.lines().filter(l -> !l.isBlank()).reduce("", (earlier, later) -> later).strip();
    String shortened =
        last.length() <= LONGEST_REASON ? last : last.substring(0, LONGEST_REASON) + "…";
    return shortened.isEmpty() ? "" : ": " + shortened;
  }
}
