package ha.agents.service;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentMetadata.Action;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.Settling;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Pause;
import ha.model.Durations;
import ha.model.Shell;
import ha.model.definition.AgentRef;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One unit. Whether it runs is what systemd says of it, not how a command ended. */
final class SystemdAgent implements ResourceAgent {
  private static final String DAEMON = "had.service";
  private static final Pattern WITH_TYPE =
      Pattern.compile(".*\\.(service|socket|mount|automount|swap|target|path|timer|slice|scope)");

  /**
   * What systemctl says where systemd, or the bus to it, was replaced meanwhile or does not answer:
   * nobody knows then what became of the order. Seen with 252, and in sd-bus.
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
    this.unit = WITH_TYPE.matcher(ref.type()).matches() ? ref.type() : ref.type() + ".service";
    this.systemctl = systemctl;
  }

  @Override
  public AgentDescription describe() {
    return new AgentMetadata(
        ref.type(),
        "",
        "unit " + unit + " of systemd",
        "A unit of systemd; it takes no parameters. While the cluster runs it, systemd does not"
            + " restart it by itself.",
        List.of(),
        List.of(
            Action.of(Operation.START, Duration.ofSeconds(100)),
            Action.of(Operation.STOP, Duration.ofSeconds(100)),
            new Action(
                Operation.MONITOR,
                Duration.ofSeconds(100),
                Duration.ofSeconds(60),
                Optional.empty()),
            Action.of(Operation.RELOAD, Duration.ofSeconds(60)),
            Action.of(Operation.VALIDATE, Duration.ofSeconds(10))),
        List.of());
  }

  /** What systemd says of the unit, or why that is not known. */
  private sealed interface Seen {
    record State(UnitState state) implements Seen {}

    record Nothing(AgentResult why) implements Seen {}
  }

  private Seen see(AgentCall call) throws InterruptedException {
    return see(call, unit);
  }

  private Seen see(AgentCall call, String name) throws InterruptedException {
    Command command = systemctl.show(name);
    CommandOutcome outcome = call.run(command);
    if (outcome instanceof CommandOutcome.Exited exited && exited.code() == 0) {
      return UnitState.parse(exited.output())
          .<Seen>map(Seen.State::new)
          .orElseGet(() ->
              new Seen.Nothing(
                  new Unknown(
                      "systemctl show says nothing of " + name + Tools.said(exited.output()))));
    }
    return new Seen.Nothing(Tools.unfinished(call, command, outcome));
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    Pause pause = new Pause();
    while (true) {
      switch (see(call)) {
        case Seen.Nothing nothing -> {
          return nothing.why();
        }
        case Seen.State seen -> {
          UnitState state = seen.state();
          if (state.dying()) {
            return AgentResult.failed(
                unit + " has ended by itself and is " + state.words() + lastWords(call, state));
          }
          if (!state.changing()) {
            return result(call, state);
          }
          if (!call.remaining().isPositive()) {
            return new TimedOut(
                unit
                    + " is still "
                    + state.words()
                    + " after "
                    + Durations.rounded(call.timeout()));
          }
        }
      }
      pause.rest(call.remaining());
    }
  }

  /** As it is at this moment: a unit that is about to start is stopped, not waited for. */
  private AgentResult look(AgentCall call) throws InterruptedException {
    return switch (see(call)) {
      case Seen.Nothing nothing -> nothing.why();
      case Seen.State seen -> result(call, seen.state());
    };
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

  /** What systemctl says of a failure is where to read on; the cause is in the unit's own lines. */
  private String lastWords(AgentCall call, UnitState state) throws InterruptedException {
    return !state.invocation().isEmpty()
            && call.run(systemctl.lastLines(state.invocation()))
                instanceof CommandOutcome.Exited exited
            && exited.code() == 0
        ? Tools.lastWrote(exited.output())
        : "";
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return switch (see(call)) {
      case Seen.Nothing nothing -> nothing.why();
      case Seen.State seen -> {
        Optional<AgentResult> refusal = refusal(seen.state());
        yield refusal.isPresent() ? refusal.get() : bringUp(call, seen.state().outdated());
      }
    };
  }

  private Optional<AgentResult> refusal(UnitState state) {
    if (state.up()) {
      return Optional.empty();
    }
    return switch (state.load()) {
      case "not-found" -> Optional.of(new Failed(Kind.NOT_INSTALLED, "there is no unit " + unit));
      case "masked" ->
          Optional.of(
              new Failed(
                  Kind.INVALID_PARAMETER,
                  unit + " is masked; run systemctl unmask " + Shell.word(unit)));
      case "error", "bad-setting" ->
          Optional.of(
              new Failed(
                  Kind.INVALID_PARAMETER,
                  "systemd cannot load " + unit + " (" + state.load() + "); see systemctl status"));
      default -> Optional.empty();
    };
  }

  private AgentResult bringUp(AgentCall call, boolean outdated) throws InterruptedException {
    DropIn dropIn = DropIn.of(systemctl.dropIns(), unit);
    AgentResult told = tell(call, () -> dropIn.write() || outdated);
    return told instanceof Ok ? Settling.start(call, this::monitor, this::up) : told;
  }

  /** A unit that has failed will not come up by being looked at again. */
  private AgentResult up(AgentCall call) throws InterruptedException {
    AgentResult started = act(call, "start");
    if (!(started instanceof Ok) && !(started instanceof Failed)) {
      return started;
    }
    return switch (monitor(call)) {
      case NotRunning down when !down.reason().isEmpty() -> AgentResult.failed(down.reason());
      case NotRunning down when started instanceof Ok ->
          AgentResult.failed(unit + " ended at once");
      case Failed dying -> dying;
      case AgentResult other -> started;
    };
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    // Where that fails, the stop may succeed all the same.
    tell(call, DropIn.of(systemctl.dropIns(), unit)::remove);
    return Settling.stop(call, this::look, this::end);
  }

  /**
   * While the daemon itself is being stopped both would wait: it for the unit, and systemd, with
   * whatever the daemon is ordered to start after, for the daemon.
   */
  private AgentResult end(AgentCall call) throws InterruptedException {
    boolean waits =
        see(call, DAEMON) instanceof Seen.State daemon && daemon.state().endsBefore(unit);
    Command command = waits ? systemctl.stopAtOnce(unit) : systemctl.act("stop", unit);
    return order(call, command);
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
    return switch (see(call)) {
      case Seen.Nothing nothing -> nothing.why();
      case Seen.State seen -> {
        Optional<AgentResult> refusal = refusal(seen.state());
        yield refusal.isPresent() ? refusal.get() : startedTwice(call, seen.state());
      }
    };
  }

  private AgentResult startedTwice(AgentCall call, UnitState state) throws InterruptedException {
    List<String> by = new ArrayList<>();
    if (state.enablement().equals("enabled")) {
      by.add(unit);
    }
    for (String service : state.startedBy()) {
      if (see(call, service) instanceof Seen.State other && other.state().enabled()) {
        by.add(service);
      }
    }
    return by.isEmpty()
        ? AgentResult.OK
        : new Ok(
            true,
            "each boot interrupts it, for systemd starts "
                + unit
                + ", too; run systemctl disable "
                + by.stream().map(Shell::word).collect(Collectors.joining(" ")));
  }

  private AgentResult act(AgentCall call, String verb) throws InterruptedException {
    return order(call, systemctl.act(verb, unit));
  }

  /** An order that systemd did not answer may have been carried out, or not. */
  private static AgentResult order(AgentCall call, Command command) throws InterruptedException {
    CommandOutcome outcome = call.run(command);
    AgentResult result = Tools.result(call, command, outcome);
    return result instanceof Failed && NO_ANSWER.matcher(outcome.output()).find()
        ? Tools.unfinished(call, command, outcome)
        : result;
  }

  /** Changes what the unit is told. */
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
