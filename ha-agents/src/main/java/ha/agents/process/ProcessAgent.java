package ha.agents.process;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.Observer;
import ha.agents.ResourceAgent;
import ha.agents.Tools;
import ha.agents.Watch;
import ha.agents.command.Command;
import ha.agents.command.Launcher;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.agents.command.Signals;
import ha.agents.process.ProgramProcesses.State;
import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps one program running. */
public final class ProcessAgent implements ResourceAgent {
  private static final Duration FIRST_POLL = Duration.ofMillis(10);
  private static final Duration LONGEST_POLL = Duration.ofMillis(200);

  /** The stop timeout is divided by this to get the time that is reserved for SIGKILL. */
  private static final int KILL_SHARE = 4;

  private static final Duration MAX_KILL_WAIT = Duration.ofSeconds(10);

  private final AgentSettings settings;
  private final Launcher launcher = Launcher.system();

  private final ProgramProcesses programs;
  private final ProcFs processes;

  /** The programs that this daemon started. Only their exit codes are available. */
  private final Map<ResourceId, Process> children = new ConcurrentHashMap<>();

  public ProcessAgent(AgentSettings settings, ProcFs processes) {
    this.settings = settings;
    this.processes = processes;

    this.programs = new ProgramProcesses(settings.runDirectory().resolve("process"), processes);
  }

  @Override
  public AgentDescription describe() {
    return ProcessParameters.METADATA;
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    ProcessParameters parameters = ProcessParameters.of(call);
    return switch (programs.look(call.resource())) {
      case State.Running running -> awaitReady(call, parameters, running.record());
      case State.Stopped stopped -> launch(call, parameters);
      case State.Remains remains -> AgentResult.failed(remains.sentence() + "; stop it first");
      case State.Unclear unclear -> new Unknown(unclear.reason());
    };
  }

  private AgentResult launch(AgentCall call, ProcessParameters parameters)
      throws InterruptedException {
    Optional<Path> program = parameters.program();
    if (program.isEmpty()) {
      return new Failed(
          Kind.NOT_INSTALLED,
          "program '" + parameters.command().getFirst() + "' does not exist or is not executable");
    }
    try {
      RunRecord intended =
          new RunRecord(
              UUID.randomUUID().toString(), processes.bootId(), 0, 0, parameters.stopSignal());
      programs.note(call.resource(), intended);
      Process child = spawn(call, parameters, program.get(), intended);
      children.put(call.resource(), child);
      if (processes.find(child.pid()) instanceof ProcFs.Found.There there) {
        RunRecord running = intended.running(child.pid(), there.view().startTicks());
        programs.note(call.resource(), running);
        return awaitReady(call, parameters, running);
      }
      return ended(call, "the program has exited");
    } catch (IOException e) {
      return AgentResult.failed("the program could not be started: " + e.getMessage());
    }
  }

  private Process spawn(
      AgentCall call, ProcessParameters parameters, Path program, RunRecord intended)
      throws IOException {
    Map<String, String> ours =
        Map.of("HA_RESOURCE", call.resource().value(), RunRecord.MARK, intended.mark());
    Command command = parameters.context().command(parameters.command(), program, ours);
    Path log = log(call, parameters);
    return launcher.start(
        command,
        builder ->
            builder
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
  }

  private Path log(AgentCall call, ProcessParameters parameters) throws IOException {
    Path log = parameters.log().orElse(settings.logDirectory().resolve(call.resource() + ".log"));
    Path directory = log.toAbsolutePath().getParent();
    if (directory != null) {
      PrivateFiles.makeDirectory(directory);
    }
    return log;
  }

  /** Waits until the program is ready or has exited. Kills it on timeout. */
  private AgentResult awaitReady(AgentCall call, ProcessParameters parameters, RunRecord record)
      throws InterruptedException {
    var alive = call.clock().now();
    String problem = "";
    Duration poll = FIRST_POLL;
    while (call.remaining().isPositive()) {
      switch (programs.look(call.resource())) {
        case State.Stopped stopped -> {
          return ended(call, stopped.reason());
        }
        case State.Remains remains -> {
          return AgentResult.failed(remains.sentence());
        }
        case State.Unclear unclear -> {
          return new Unknown(unclear.reason());
        }
        case State.Running running -> {
          problem = parameters.ready().flatMap(r -> r.problem(call.remaining())).orElse("");
        }
      }
      boolean settled = call.clock().now().since(alive).compareTo(parameters.settle()) >= 0;
      if (problem.isEmpty() && (settled || parameters.ready().isPresent())) {
        return AgentResult.OK;
      }
      poll = rest(poll);
    }
    String left = killAll(record);
    return new TimedOut(
        "the program was not ready after "
            + Durations.rounded(call.timeout())
            + ": "
            + problem
            + "; killed"
            + left);
  }

  /** Sleeps, and returns a longer interval, because scanning all processes is expensive. */
  private static Duration rest(Duration poll) throws InterruptedException {
    Thread.sleep(poll);
    return Durations.min(poll.multipliedBy(2), LONGEST_POLL);
  }

  private String killAll(RunRecord record) throws InterruptedException {
    try {
      List<ProcessView> left = programs.signal(record, Signals.KILL);
      for (int i = 0; i < 10 && !left.isEmpty(); i++) {
        Thread.sleep(FIRST_POLL);
        left = programs.signal(record, Signals.KILL);
      }
      return left.isEmpty() ? "" : ", but still running: " + left;
    } catch (IOException e) {
      return ", but " + e.getMessage();
    }
  }

  /** The result for a program that exited unexpectedly. */
  private AgentResult ended(AgentCall call, String reason) {
    return AgentResult.failed(reason + exitCode(call.resource()) + lastWords(call));
  }

  private String exitCode(ResourceId resource) {
    Process child = children.get(resource);
    if (child == null || child.isAlive()) {
      return "";
    }
    int code = child.exitValue();
    return code > 128 ? " by signal " + (code - 128) : " with exit code " + code;
  }

  private String lastWords(AgentCall call) {
    try {
      Path log =
          call.parameter("log")
              .map(Path::of)
              .orElse(settings.logDirectory().resolve(call.resource() + ".log"));
      return Tools.lastWrote(end(log));
    } catch (IOException | java.nio.file.InvalidPathException e) {
      return "";
    }
  }

  /** At most the last 2 KiB. The cut is marked, because it may split a secret. */
  private static String end(Path log) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(log.toFile(), "r")) {
      byte[] bytes = new byte[(int) Math.min(2048, in.length())];
      in.seek(in.length() - bytes.length);
      in.readFully(bytes);
      return (bytes.length < in.length() ? "…" : "") + new String(bytes, StandardCharsets.UTF_8);
    }
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return switch (programs.look(call.resource())) {
      case State.Stopped stopped -> forget(call.resource());
      case State.Unclear unclear -> new Unknown(unclear.reason());
      case State.Running running -> end(call, running.record());
      case State.Remains remains -> end(call, remains.record());
    };
  }

  private AgentResult end(AgentCall call, RunRecord record) throws InterruptedException {
    Duration forKill = call.share(KILL_SHARE, MAX_KILL_WAIT);
    Duration poll = FIRST_POLL;
    try {
      programs.signal(record, record.stopSignal());
      while (call.remaining().compareTo(forKill) > 0) {
        if (programs.members(record).isEmpty()) {
          return forget(call.resource());
        }
        poll = rest(poll);
      }
      List<ProcessView> left = programs.signal(record, Signals.KILL);
      while (!left.isEmpty() && call.remaining().isPositive()) {
        Thread.sleep(FIRST_POLL);
        left = programs.signal(record, Signals.KILL);
      }
      return left.isEmpty()
          ? forget(call.resource())
          : new TimedOut("these processes were killed but are still running: " + left);
    } catch (IOException e) {
      return new Unknown("cannot list the processes of this host: " + e.getMessage());
    }
  }

  private AgentResult forget(ResourceId resource) {
    children.remove(resource);
    try {
      programs.forget(resource);
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed(
          "the program has stopped, but its state file cannot be removed: " + e.getMessage());
    }
  }

  @Override
  public boolean provesStopped() {
    return true;
  }

  @Override
  public AgentResult monitor(AgentCall call) {
    return switch (programs.look(call.resource())) {
      case State.Stopped stopped -> new NotRunning(died(call, stopped.reason()));
      case State.Unclear unclear -> new Unknown(unclear.reason());
      case State.Remains remains -> AgentResult.failed(remains.sentence());
      case State.Running running -> health(call);
    };
  }

  private String died(AgentCall call, String reason) {
    return reason.isEmpty() ? "" : reason + exitCode(call.resource()) + lastWords(call);
  }

  /** Runs the readiness check of a running program, if one is configured. */
  private static AgentResult health(AgentCall call) {
    Optional<String> problem =
        ProcessParameters.ready(call).flatMap(r -> r.problem(call.remaining()));
    if (problem.isEmpty()) {
      return AgentResult.OK;
    }
    return call.remaining().isPositive()
        ? AgentResult.failed(problem.get())
        : new TimedOut(problem.get());
  }

  @Override
  public AgentResult validate(AgentCall call) {
    ProcessParameters parameters = ProcessParameters.of(call);
    Path directory = parameters.context().directory();
    if (!Files.isDirectory(directory)) {
      return AgentResult.invalid(
          "parameter 'directory': there is no directory " + directory + " on this node");
    }
    return parameters.program().isPresent()
        ? AgentResult.OK
        : new Failed(
            Kind.NOT_INSTALLED,
            "program '"
                + parameters.command().getFirst()
                + "' does not exist or is not executable");
  }

  @Override
  public Watch watch(AgentCall call, Observer observer) {
    if (!(programs.look(call.resource()) instanceof State.Running(RunRecord record))) {
      return Watch.NONE;
    }
    Optional<Process> child = Optional.ofNullable(children.get(call.resource()));
    return ExitWatch.begin(record, child, () -> observer.ended(monitor(call)));
  }
}
