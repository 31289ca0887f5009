package ha.agents.service;

import ha.agents.Tools;
import ha.agents.command.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How systemd is spoken to: by its own command, whose {@code show} is meant for programs.
 *
 * @param program with what it needs to find its manager
 * @param environment added to the usual one
 * @param dropIns below it, settings that hold until the next boot are put beside units
 */
record Systemctl(List<String> program, Map<String, String> environment, Path dropIns) {
  Systemctl {
    program = List.copyOf(program);
  }

  static Systemctl system() {
    return new Systemctl(List.of("/usr/bin/systemctl"), Map.of(), Path.of("/run/systemd/system"));
  }

  /** Whether the command is there and a manager of this boot has made its directory. */
  boolean present() {
    return Tools.find(program.getFirst()).isPresent() && dropIns.toFile().isDirectory();
  }

  Command show(String unit) {
    return command(
        "show",
        "--property=LoadState,ActiveState,SubState,Result,StatusText,Job,NeedDaemonReload,After,"
            + "UnitFileState,WantedBy,InvocationID",
        "--",
        unit);
  }

  Command act(String verb, String unit) {
    return command("--no-ask-password", verb, "--", unit);
  }

  /**
   * Stops it without regard to what else systemd is about to stop, and in which order. Units that
   * would be stopped with it ({@code PartOf=}, {@code Requires=}) are not.
   */
  Command stopAtOnce(String unit) {
    return command("--no-ask-password", "--job-mode=ignore-dependencies", "stop", "--", unit);
  }

  /** The last lines that the unit's own processes wrote in that run of it. */
  Command lastLines(String invocation) {
    List<String> words =
        List.of(
            Path.of(program.getFirst()).resolveSibling("journalctl").toString(),
            "--quiet",
            "--no-pager",
            "--output=cat",
            "--lines=10",
            "_SYSTEMD_INVOCATION_ID=" + invocation);
    return Command.of(words, Tools.environment());
  }

  Command kill(String unit) {
    return command("--no-ask-password", "kill", "--signal=SIGKILL", "--", unit);
  }

  Command reloadManager() {
    return command("daemon-reload");
  }

  Command list() {
    return command("list-unit-files", "--type=service", "--no-legend", "--no-pager", "--full")
        .forParsing();
  }

  private Command command(String... words) {
    List<String> all = new ArrayList<>(program);
    all.addAll(List.of(words));
    SortedMap<String, String> variables = new TreeMap<>(Tools.environment());
    variables.putAll(environment);
    return Command.of(all, variables);
  }
}
