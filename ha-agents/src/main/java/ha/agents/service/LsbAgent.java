package ha.agents.service;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentTable;
import ha.agents.OcfCodes;
import ha.agents.ResourceAgent;
import ha.agents.Settling;
import ha.agents.Tools;
import ha.agents.TrustedFile;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.Shell;
import ha.model.definition.AgentRef;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One init script. Exit codes are those of the Linux Standard Base 5.0, "Init Script Actions". The
 * {@code status} action determines the state.
 */
record LsbAgent(AgentRef ref, Path script) implements ResourceAgent {
  @Override
  public AgentDescription describe() {
    return usable() instanceof Failed failed
        ? new AgentDescription.Unavailable(failed.reason())
        : new AgentMetadata(
            ref.type(),
            "",
            summary(),
            "An init script; it takes no parameters.",
            List.of(),
            AgentTable.actions("start 60s, stop 60s, monitor 20s every 15s"),
            List.of());
  }

  /** From the script's own comment block. */
  private String summary() {
    String key = "# Short-Description:";
    return OptionalFiles.anyText(script)
        .orElse("")
        .lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .map(line -> line.substring(key.length()).strip())
        .orElse("init script " + ref.type());
  }

  private AgentResult usable() {
    return problem()
        .<AgentResult>map(p -> new Failed(Kind.NOT_INSTALLED, p))
        .orElse(AgentResult.OK);
  }

  private Optional<String> problem() {
    if (!Files.exists(script)) {
      return Optional.of(
          "agent '" + ref + "' is not installed on this node; missing file " + script);
    }
    try {
      return TrustedFile.problem(script.toRealPath());
    } catch (IOException e) {
      return Optional.of(script + " cannot be examined: " + e.getMessage());
    }
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return AgentResult.inOrder(
        this::usable, () -> Settling.start(call, this::monitor, c -> act(c, "start")));
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return AgentResult.inOrder(
        this::usable, () -> Settling.stop(call, this::monitor, c -> act(c, "stop")));
  }

  private AgentResult act(AgentCall call, String word) throws InterruptedException {
    Command command = Tools.command(script.toString(), word);
    CommandOutcome outcome = call.run(command);
    if (!(outcome instanceof CommandOutcome.Exited exited)) {
      return Tools.unfinished(call, command, outcome);
    }
    String said = script + " " + word + " exited with code " + exited.code();
    String reason = said + Tools.said(exited.output());
    return switch (exited.code()) {
      case 0 -> AgentResult.OK;
      // These codes have the same meaning in OCF.
      case 2, 3, 4, 5, 6 -> OcfCodes.result(exited.code(), reason);
      default -> AgentResult.failed(reason);
    };
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    if (usable() instanceof Failed failed) {
      return failed;
    }
    Command command = Tools.command(script.toString(), "status");
    CommandOutcome outcome = call.run(command);
    if (!(outcome instanceof CommandOutcome.Exited exited)) {
      return Tools.unfinished(call, command, outcome);
    }
    String said = Tools.said(exited.output());
    return switch (exited.code()) {
      case 0 -> AgentResult.OK;
      case 1 -> new NotRunning("the service is not running, but its pid file exists" + said);
      case 2 -> new NotRunning("the service is not running, but its lock file exists" + said);
      case 3 -> new NotRunning("");
      case 4 -> new Unknown("the script reports an unknown status" + said);
      default -> AgentResult.failed(script + " status exited with code " + exited.code() + said);
    };
  }

  @Override
  public AgentResult validate(AgentCall call) {
    AgentResult usable = usable();
    return usable instanceof Ok && startedAtBoot() ? startedTwice() : usable;
  }

  private AgentResult startedTwice() {
    return new Ok(
        true,
        "the resource is interrupted at every boot, because the system also starts "
            + script
            + "; run systemctl disable "
            + Shell.word(ref.type()));
  }

  /** Checks for a start link in run levels 2 to 5, such as {@code /etc/rc3.d/S20NAME}. */
  private boolean startedAtBoot() {
    Pattern link = Pattern.compile("S\\d\\d" + Pattern.quote(ref.type()));
    return IntStream.rangeClosed(2, 5)
        .mapToObj(level -> script.resolveSibling("../rc" + level + ".d").toFile().list())
        .filter(Objects::nonNull)
        .flatMap(Arrays::stream)
        .anyMatch(name -> link.matcher(name).matches());
  }
}
