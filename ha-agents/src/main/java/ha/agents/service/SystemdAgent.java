package ha.agents.service;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentTable;
import ha.agents.ResourceAgent;
import ha.agents.Seen;
import ha.agents.Settling;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Pause;
import ha.model.Durations;
import ha.model.Shell;
import ha.model.definition.AgentRef;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Manages one unit. The state comes from systemd, not from a command's exit code. */
final class SystemdAgent implements ResourceAgent {
  private static final String DAEMON = "had.service";
  private static final Pattern WITH_TYPE =
      Pattern.compile(".*\\.(service|socket|mount|automount|swap|target|path|timer|slice|scope)");

  /**
   * The errors of systemctl when systemd or D-Bus restarts or does not respond. The outcome of the
   * request is unknown then. Taken from systemd 252 and from sd-bus.
   */
  private static final Pattern NO_ANSWER =
      Pattern.compile(
          "Failed to connect to bus|disconnected|endpoint is not connected|Broken pipe"
              + "|Connection (reset|refused|terminated|timed out)|did not receive a reply");

  private final AgentRef ref;
  private final String unit;
  private final Systemctl systemctl;

  SystemdAgent(AgentRef ref, Systemctl systemctl) {
    this.ref = ref;
    this.unit = unitOf(ref);
    this.systemctl = systemctl;
  }

  static String unitOf(AgentRef ref) {
    return WITH_TYPE.matcher(ref.type()).matches() ? ref.type() : ref.type() + ".service";
  }

  @Override
  public AgentDescription describe() {
    return new AgentMetadata(
        ref.type(),
        "",
        "unit " + unit + " of systemd",
        "A systemd unit. It takes no parameters. While the cluster manages it, systemd does not"
            + " restart it automatically, and only the cluster can start it.",
        List.of(),
        AgentTable.actions(
            "start 100s, stop 100s, monitor 100s every 60s, reload 60s, validate-all 10s"),
        List.of());
  }

  /** Queries the state of a unit. */
  private Seen<UnitState> see(AgentCall call, String name) throws InterruptedException {
    return Tools.output(call, systemctl.show(name)).flatMap(output -> state(name, output));
  }

  private static Seen<UnitState> state(String name, String output) {
    Optional<UnitState> state = UnitState.parse(output);
    return state.isPresent()
        ? new Seen.Known<>(state.get())
        : new Seen.Unclear<>(
            new Unknown("systemctl show reports nothing for " + name + Tools.said(output)));
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    Pause pause = new Pause();
    while (true) {
      Seen<UnitState> look = see(call, unit);
      if (!(look instanceof Seen.Known(UnitState state))) {
        return look.problem();
      }
      if (state.dying()) {
        return AgentResult.failed(
            unit + " stopped unexpectedly and is " + state.words() + lastWords(call, state));
      }
      if (!state.changing()) {
        return result(call, state);
      }
      if (!call.remaining().isPositive()) {
        return new TimedOut(
            unit + " is still " + state.words() + " after " + Durations.rounded(call.timeout()));
      }
      pause.rest(call.remaining());
    }
  }

  /** The current state, without waiting, so that a unit that is still starting gets stopped. */
  private AgentResult look(AgentCall call) throws InterruptedException {
    return see(call, unit).then(state -> result(call, state));
  }

  private AgentResult result(AgentCall call, UnitState state) throws InterruptedException {
    if (state.up()) {
      return AgentResult.OK;
    }
    if (state.down()) {
      return new NotRunning(
          state.load().equals("not-found")
              ? "there is no unit " + unit
              : state.active().equals("failed")
                  ? unit + " is " + state.words() + lastWords(call, state)
                  : "");
    }
    return new Unknown(unit + " is " + state.words());
  }

  /** The unit's last journal lines. They have the cause, which systemctl's message lacks. */
  private String lastWords(AgentCall call, UnitState state) throws InterruptedException {
    return state.invocation().isEmpty()
        ? ""
        : Tools.lastWrote(
            Tools.output(call, systemctl.lastLines(state.invocation())).known().orElse(""));
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return startable(call).then(state -> bringUp(call, state.outdated()));
  }

  /** The unit's state, or a failure if systemd cannot load it. */
  private Seen<UnitState> startable(AgentCall call) throws InterruptedException {
    return see(call, unit).flatMap(state -> state.up() ? new Seen.Known<>(state) : loaded(state));
  }

  private Seen<UnitState> loaded(UnitState state) {
    return switch (state.load()) {
      case "not-found" ->
          new Seen.Unclear<>(new Failed(Kind.NOT_INSTALLED, "there is no unit " + unit));
      case "masked" ->
          new Seen.Unclear<>(
              AgentResult.invalid(unit + " is masked; run systemctl unmask " + Shell.word(unit)));
      case "error", "bad-setting" ->
          new Seen.Unclear<>(
              AgentResult.invalid(
                  "systemd cannot load " + unit + " (" + state.load() + "); see systemctl status"));
      default -> new Seen.Known<>(state);
    };
  }

  private AgentResult bringUp(AgentCall call, boolean outdated) throws InterruptedException {
    DropIn dropIn = DropIn.of(systemctl.dropIns(), unit);
    AgentResult told = tell(call, () -> dropIn.write() || outdated);
    return told instanceof Ok ? Settling.start(call, this::monitor, this::up) : told;
  }

  /** Starts the unit, and fails immediately if it has failed, because polling would not help. */
  private AgentResult up(AgentCall call) throws InterruptedException {
    AgentResult started = act(call, "start");
    if (!(started instanceof Ok) && !(started instanceof Failed)) {
      return started;
    }
    return switch (monitor(call)) {
      case NotRunning down when !down.reason().isEmpty() -> AgentResult.failed(down.reason());
      case NotRunning down when started instanceof Ok ->
          AgentResult.failed(unit + " exited immediately");
      case Failed dying -> dying;
      case AgentResult other -> started;
    };
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    // A failure is ignored, because the stop may still succeed.
    tell(call, DropIn.of(systemctl.dropIns(), unit)::remove);
    return Settling.stop(call, this::look, this::end);
  }

  /**
   * Avoids a deadlock while the daemon is stopping: systemd delays the stop of every unit that the
   * daemon is ordered after. An indirect ordering, for example through remote-fs.target, shows only
   * as a job that waits.
   */
  private AgentResult end(AgentCall call) throws InterruptedException {
    boolean waits =
        see(call, DAEMON) instanceof Seen.Known(UnitState daemon)
            && daemon.stopping()
            && (daemon.after().contains(unit) || hasWaitingJob(call));
    Command command = waits ? systemctl.stopAtOnce(unit) : systemctl.act("stop", unit);
    return order(call, command);
  }

  private boolean hasWaitingJob(AgentCall call) throws InterruptedException {
    return see(call, unit) instanceof Seen.Known(UnitState state) && state.up() && state.ordered();
  }

  /** Kills every process of the unit, which also ends a stop that waits for them. */
  @Override
  public AgentResult forceStop(AgentCall call) throws InterruptedException {
    Command kill = systemctl.kill(unit);
    AgentResult killed = order(call, kill);
    AgentResult stopped = stop(call);
    return stopped instanceof Ok || killed instanceof Ok ? stopped : killed;
  }

  @Override
  public AgentResult reload(AgentCall call) throws InterruptedException {
    return act(call, "reload-or-restart");
  }

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    return startable(call).problem();
  }

  private AgentResult act(AgentCall call, String verb) throws InterruptedException {
    return order(call, systemctl.act(verb, unit));
  }

  /** Runs a command. If systemd did not respond, the result is unknown instead of failed. */
  private static AgentResult order(AgentCall call, Command command) throws InterruptedException {
    CommandOutcome outcome = call.run(command);
    AgentResult result = Tools.result(call, command, outcome);
    return result instanceof Failed && NO_ANSWER.matcher(outcome.output()).find()
        ? Tools.unfinished(call, command, outcome)
        : result;
  }

  /** Updates the drop-in, and returns true if it changed. */
  @FunctionalInterface
  private interface Change {
    boolean apply() throws IOException;
  }

  private AgentResult tell(AgentCall call, Change change) throws InterruptedException {
    try {
      if (!change.apply()) {
        return AgentResult.OK;
      }
      return order(call, systemctl.reloadManager());
    } catch (IOException e) {
      return AgentResult.failed("the settings of " + unit + " cannot be written: " + e);
    }
  }
}
