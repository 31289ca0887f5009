package ha.agents.ocf;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.OcfCodes;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.SecretParameters;
import ha.agents.Seen;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.definition.AgentRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import javax.xml.stream.XMLStreamException;

/** One OCF script. */
final class OcfAgent implements ResourceAgent {
  private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(30);
  private static final String REASON = "ocf-exit-reason:";

  private final AgentRef ref;
  private final AgentSettings settings;
  private final OcfScripts scripts;
  private final AttributeHelpers helpers;
  private final AtomicReference<Optional<Known>> known = new AtomicReference<>(Optional.empty());
  private final AtomicReference<CompletableFuture<AgentDescription>> asking =
      new AtomicReference<>(
          CompletableFuture.completedFuture(new AgentDescription.Unavailable("not queried yet")));

  OcfAgent(AgentRef ref, AgentSettings settings, AttributeHelpers helpers) {
    this.ref = ref;
    this.settings = settings;
    this.helpers = helpers;
    this.scripts = new OcfScripts(settings.ocfRoot());
  }

  /** Cached metadata, with the identity of the script file. */
  private record Known(
      Path path, FileTime changed, long size, AgentMetadata metadata, boolean reloadAgent) {
    boolean stillOf(Path otherPath, FileTime otherChanged, long otherSize) {
      return path.equals(otherPath) && changed.equals(otherChanged) && size == otherSize;
    }
  }

  @Override
  public AgentDescription describe() {
    return switch (scripts.find(ref)) {
      case Seen.Known(Path script) -> describeOnce(script);
      case Seen.Unclear(AgentResult why) -> new AgentDescription.Unavailable(why.reason());
    };
  }

  /** Concurrent callers share one query, because there can be hundreds after a boot. */
  private AgentDescription describeOnce(Path script) {
    CompletableFuture<AgentDescription> own = new CompletableFuture<>();
    CompletableFuture<AgentDescription> former = asking.get();
    try {
      if (former.isDone() && asking.compareAndSet(former, own)) {
        own.complete(describe(script));
        return own.get();
      }
      return asking.get().get();
    } catch (ExecutionException | CancellationException e) {
      return new AgentDescription.Unavailable("agent '" + ref + "' could not be queried: " + e);
    } catch (InterruptedException e) {
      return interrupted();
    } finally {
      own.cancel(false); // Releases the waiting callers after an exception.
    }
  }

  private AgentDescription interrupted() {
    Thread.currentThread().interrupt();
    return new AgentDescription.Unavailable("interrupted while querying agent '" + ref + "'");
  }

  private AgentDescription describe(Path script) {
    try {
      FileTime changed = Files.getLastModifiedTime(script);
      long size = Files.size(script);
      Optional<Known> earlier = known.get().filter(k -> k.stillOf(script, changed, size));
      if (earlier.isPresent()) {
        return earlier.get().metadata();
      }
      String xml = ask(script);
      AgentMetadata metadata = OcfMetadata.read(xml);
      boolean reloadAgent = xml.contains("\"reload-agent\"");
      known.set(Optional.of(new Known(script, changed, size, metadata, reloadAgent)));
      return metadata;
    } catch (IOException | XMLStreamException e) {
      return new AgentDescription.Unavailable(
          "agent '" + ref + "' provides no valid metadata: " + e.getMessage());
    } catch (InterruptedException e) {
      return interrupted();
    }
  }

  private String ask(Path script) throws IOException, InterruptedException {
    Command command =
        new Command(
            List.of(script.toString(), "meta-data"),
            OcfEnvironment.base(ref, settings, helpers.programs()),
            Optional.of(Path.of("/")),
            false);
    CommandOutcome outcome =
        settings.commands().run(command, settings.clock().now().plus(DESCRIBE_TIMEOUT));
    return switch (outcome) {
      case CommandOutcome.Exited exited when exited.code() == 0 -> exited.output();
      case CommandOutcome.Exited exited -> throw new IOException("exit code " + exited.code());
      case CommandOutcome.Signalled signalled ->
          throw new IOException("killed by signal " + signalled.signal());
      case CommandOutcome.Expired expired ->
          throw new IOException(expired.sentence(DESCRIBE_TIMEOUT));
      case CommandOutcome.NotStarted failed -> throw new IOException(failed.reason());
    };
  }

  /** Predicts the documented attribute of the scripts whose purpose is to set one. */
  @Override
  public void forecast(AgentCall call) {
    switch (ref.toString()) {
      case "ocf:pacemaker:ping" -> {
        int hosts = call.parameter("host_list").orElse("").strip().split("\\s+").length;
        tell(call, "pingd", hosts * Long.parseLong(call.parameter("multiplier").orElse("1")));
      }
      case "ocf:heartbeat:ethmonitor" ->
          tell(
              call,
              "ethmonitor-" + call.parameter("interface").orElse(""),
              Long.parseLong(call.parameter("multiplier").orElse("1")));
      default -> {}
    }
  }

  private static void tell(AgentCall call, String usualName, long value) {
    String name = call.parameter("name").orElse(usualName);
    call.attributes().set(name, Optional.of(Long.toString(value)));
  }

  @Override
  public AgentResult perform(AgentCall call) throws InterruptedException {
    Optional<String> unusable = OcfEnvironment.unusable(call.parameters());
    if (unusable.isPresent()) {
      return AgentResult.invalid(
          "parameter name '"
              + unusable.get()
              + "' cannot be passed to an OCF agent; use only letters, digits and _");
    }
    return scripts.find(ref).then(script -> run(call, script));
  }

  private AgentResult run(AgentCall call, Path script) throws InterruptedException {
    try {
      Files.createDirectories(settings.ocfStateDirectory());
    } catch (IOException e) {
      return AgentResult.failed(
          "directory " + settings.ocfStateDirectory() + " cannot be created: " + e.getMessage());
    }
    CommandOutcome outcome;
    try {
      SortedMap<String, String> variables = OcfEnvironment.of(call, settings, helpers.programs());
      ScriptChannel link = helpers.open(variables, call);
      Command command =
          new Command(
              List.of(script.toString(), action(call.operation())),
              variables,
              Optional.of(Path.of("/")),
              true);
      try {
        outcome = call.run(command);
      } finally {
        link.close();
      }
    } catch (IOException e) {
      return new Unknown("cannot write the helper programs for OCF agents: " + e.getMessage());
    }
    String reason = reason(SecretParameters.masked(outcome.output(), call.parameters()));
    return switch (outcome) {
      case CommandOutcome.Exited exited -> OcfCodes.result(exited.code(), reason);
      case CommandOutcome.Expired expired ->
          new TimedOut((reason.isEmpty() ? "" : reason + "; ") + expired.sentence(call.timeout()));
      case CommandOutcome.Signalled signalled ->
          new Unknown("the agent was killed by signal " + signalled.signal());
      case CommandOutcome.NotStarted failed ->
          new Unknown("the agent could not be run: " + failed.reason());
    };
  }

  /** API 1.1 calls it {@code reload-agent}; {@code reload} meant the service's own reload. */
  private String action(Operation operation) {
    if (operation != Operation.RELOAD || !(describe() instanceof AgentMetadata)) {
      return operation.wireName();
    }
    boolean newWord = known.get().filter(Known::reloadAgent).isPresent();
    return newWord ? "reload-agent" : operation.wireName();
  }

  /** The script's last exit reason, or else its last line of output. */
  private static String reason(String output) {
    String last = "";
    String reason = "";
    for (String line : output.lines().toList()) {
      if (line.startsWith(REASON)) {
        reason = line.substring(REASON.length()).strip();
      } else if (!line.isBlank()) {
        last = line.strip();
      }
    }
    return reason.isEmpty() ? last : reason;
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.START));
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.STOP));
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.MONITOR));
  }
}
