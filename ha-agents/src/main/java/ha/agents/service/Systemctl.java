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
 * Builds {@code systemctl} commands. Queries use {@code show}, which is meant for parsing.
 *
 * @param program the executable, with the options that select the service manager
 * @param environment additional variables
 * @param dropIns the directory for runtime drop-ins, which a reboot clears
 */
record Systemctl(List<String> program, Map<String, String> environment, Path dropIns) {
  Systemctl {
    program = List.copyOf(program);
  }

  static Systemctl system() {
    return new Systemctl(List.of("/usr/bin/systemctl"), Map.of(), Path.of("/run/systemd/system"));
  }

  /** True if systemctl is installed and systemd has created its runtime directory. */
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
   * Stops a unit without waiting for other stop jobs. Dependent units ({@code PartOf=}, {@code
   * Requires=}) are not stopped.
   */
  Command stopAtOnce(String unit) {
    return command("--no-ask-password", "--job-mode=ignore-dependencies", "stop", "--", unit);
  }

  /** Prints the last journal lines of one invocation of a unit. */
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
