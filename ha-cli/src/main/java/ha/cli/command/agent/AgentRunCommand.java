package ha.cli.command.agent;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.agents.OcfCodes;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.SecretFiles;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.input.DefinitionsFile;
import ha.cli.status.StatusLookup;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.message.Fix;
import ha.model.system.SecretFile;
import ha.model.yaml.YamlReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl agents run}. */
@Command(
    name = "run",
    description = {
      "Run an operation of a resource's agent on this host, bypassing the cluster.",
      "The resource must be in maintenance mode for operations that change its state.",
      "Example: hactl agents run web monitor --trace"
    })
final class AgentRunCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final LocalAgents local = new LocalAgents();

  @Parameters(index = "0", paramLabel = "RESOURCE", description = "Name of the resource.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "OPERATION",
      description = "The operation: start, stop, monitor, promote, demote, reload or validate-all.")
  private String operation = "";

  @Option(
      names = "--trace",
      description = "Print each command that the agent runs, with its output.")
  private boolean trace;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "Use this configuration file instead of the current configuration. Works without a"
              + " daemon.")
  private @Nullable String file;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "Timeout of the operation (default: 60s).")
  private Duration timeout = Duration.ofSeconds(60);

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  AgentRunCommand(Context context) {
    this.context = context;
  }

  /** The answer as JSON. */
  record Ran(String resource, String operation, int exitCode, String result, String reason) {}

  @Override
  public Integer call() throws InterruptedException {
    Operation wanted = operation();
    Optional<ClusterStatus> status =
        file == null ? Optional.of(new Session(context).status()) : Optional.empty();
    RunnableResource resource = RunnableResource.of(definitions(), name);
    if (!wanted.onlyLooks()) {
      permit(resource.primitive(), wanted, status);
    }
    Agents agents = local.all();
    ResourceAgent agent = LocalAgents.find(agents, resource.primitive().agent());
    AgentResult result = agent.perform(withSecrets(call(resource, wanted, agents), agent));
    show(resource, wanted, result);
    return switch (result) {
      case AgentResult.Ok _, AgentResult.Promoted _ -> ExitCode.OK;
      case AgentResult.NotRunning _ -> ExitCode.CONDITION_FALSE;
      case AgentResult.Failed _, AgentResult.TimedOut _, AgentResult.Unknown _ -> ExitCode.FAILED;
    };
  }

  private Operation operation() {
    return Operation.named(operation)
        .orElseThrow(() ->
            new CommandFailure(
                RequestError.INVALID_ARGUMENT,
                "there is no operation '" + operation + "'",
                Fix.advice(
                    "one of "
                        + String.join(
                            ", ",
                            Arrays.stream(Operation.values()).map(Operation::wireName).toList()))));
  }

  private Definitions definitions() {
    if (file == null) {
      return new Session(context).definitions();
    }
    DefinitionsFile read = DefinitionsFile.read(file, context);
    return new YamlReader()
        .read(read.label(), read.text())
        .definitions()
        .orElseThrow(() ->
            new CommandFailure(
                Kind.INVALID,
                CommandError.INVALID_INPUT_FILE,
                read.label() + " has errors",
                Fix.hactl("check", read.label())));
  }

  /** A manual change requires that the cluster is not managing the resource. */
  private void permit(Primitive resource, Operation wanted, Optional<ClusterStatus> status) {
    Optional<ResourceStatus> known = status.flatMap(s -> StatusLookup.resource(s, resource.id()));
    if (known.filter(ResourceStatus::managed).isPresent()) {
      throw new CommandFailure(
          Kind.REFUSED,
          RequestError.MAINTENANCE_REQUIRED,
          "the cluster manages '" + resource.id() + "' and would not know about this operation",
          Fix.hactl("maintenance", "on", resource.id())
              .after("put the resource in maintenance mode first"));
    }
    if (yes) {
      return;
    }
    String question =
        wanted.wireName()
            + " "
            + resource.id()
            + " on this host, regardless of its state on other nodes?";
    if (!context.surroundings().inputIsTerminal() || context.json()) {
      throw new CommandFailure(
          Kind.REFUSED,
          CommandError.CONFIRMATION_REQUIRED,
          "this question needs a confirmation, but the command is not running in a terminal: "
              + question,
          Fix.advice("repeat the command with --yes"));
    }
    String answer = context.ask(question + " [y/N] ");
    if (!answer.equals("y") && !answer.equals("yes")) {
      throw new CommandFailure(
          Kind.REFUSED, CommandError.NOT_CONFIRMED, "not confirmed; nothing was changed");
    }
  }

  /** Reads secret files relative to the configuration file, as the daemon does. */
  private AgentCall withSecrets(AgentCall call, ResourceAgent agent) {
    Path definitions = Path.of(file == null ? "/etc/had/cluster.yaml" : file);
    try {
      return SecretFiles.read(call, agent, definitions.toAbsolutePath().resolveSibling("."));
    } catch (SecretFile.Unusable e) {
      throw new CommandFailure(
          Kind.REFUSED, CommandError.AGENT_UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }

  private AgentCall call(RunnableResource resource, Operation wanted, Agents agents) {
    NodeName node = file == null ? new Session(context).here() : new NodeName("local");
    Commands commands = agents.settings().commands();
    return new AgentCall(
        new ResourceId(name),
        resource.primitive().agent(),
        wanted,
        Duration.ZERO,
        resource.parameters(),
        new TreeMap<>(),
        timeout,
        MonoClock.SYSTEM.now().plus(timeout),
        Term.NONE,
        node,
        Optional.empty(),
        Optional.empty(),
        AttributeSink.NONE,
        trace ? new TracingCommands(commands, context.err()) : commands,
        MonoClock.SYSTEM);
  }

  private void show(RunnableResource resource, Operation wanted, AgentResult result) {
    String kind = result.getClass().getSimpleName();
    if (context.json()) {
      context.printJson(
          new Ran(name, wanted.wireName(), OcfCodes.exitCode(result), kind, result.reason()));
      return;
    }
    Page page = context.page();
    resource.left().ifPresent(left -> page.add(Line.WARNING.plus(left)));
    Line mark =
        switch (result) {
          case AgentResult.Ok _, AgentResult.Promoted _ -> Line.GOOD;
          case AgentResult.NotRunning _ -> Line.of(Tone.FAINT, "○ ");
          case AgentResult.Failed _, AgentResult.TimedOut _ -> Line.BAD;
          case AgentResult.Unknown _ -> Line.of(Tone.WARNING, "? ");
        };
    String said = result.reason().isEmpty() ? "" : ": " + result.reason();
    context.print(
        page.add(
            mark,
            wanted.wireName()
                + " of "
                + name
                + ": "
                + kind
                + " (exit code "
                + OcfCodes.exitCode(result)
                + ")"
                + said));
  }
}
