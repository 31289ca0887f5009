package ha.agents.builtin;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.AgentTable;
import ha.agents.ResourceAgent;
import ha.agents.command.Pause;
import ha.model.Durations;
import ha.model.Role;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A test agent whose resource is only a state file. Parameters can make it slow or fail. */
class DummyAgent implements ResourceAgent {
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[,\\s]+");

  private final AgentSettings settings;

  DummyAgent(AgentSettings settings) {
    this.settings = settings;
  }

  @Override
  public AgentDescription describe() {
    return AgentTable.of("dummy");
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return change(call, idleRole());
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return change(call, Role.STOPPED);
  }

  @Override
  public AgentResult migrateTo(AgentCall call) throws InterruptedException {
    return change(call, Role.STOPPED);
  }

  @Override
  public AgentResult migrateFrom(AgentCall call) throws InterruptedException {
    return change(call, idleRole());
  }

  @Override
  public AgentResult reload(AgentCall call) throws InterruptedException {
    return orders(call).orElse(AgentResult.OK);
  }

  @Override
  public AgentResult notify(AgentCall call) throws InterruptedException {
    return orders(call).orElse(AgentResult.OK);
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    Optional<AgentResult> ordered = orders(call);
    if (ordered.isPresent()) {
      return ordered.get();
    }
    try {
      return switch (role(call)) {
        case STOPPED -> new NotRunning("");
        case STARTED, UNPROMOTED -> AgentResult.OK;
        case PROMOTED -> AgentResult.PROMOTED;
      };
    } catch (IOException e) {
      return new Unknown("the state file cannot be read: " + e.getMessage());
    }
  }

  @Override
  public AgentResult validate(AgentCall call) {
    String delay = call.parameter("delay").orElse("0s");
    return Durations.readAny(delay).isPresent()
        ? AgentResult.OK
        : AgentResult.invalid(
            "parameter 'delay': '" + delay + "' is not a duration such as 500ms or 2s");
  }

  /** The role after a start. */
  Role idleRole() {
    return Role.STARTED;
  }

  /** Changes the role, with the configured delay or failure. */
  AgentResult change(AgentCall call, Role role) throws InterruptedException {
    Optional<AgentResult> ordered = orders(call);
    if (ordered.isPresent()) {
      return ordered.get();
    }
    Optional<Duration> delay = Durations.readAny(call.parameter("delay").orElse("0s"));
    if (delay.isEmpty()) {
      return validate(call);
    }
    if (delay.get().compareTo(call.remaining()) > 0) {
      Pause.of(call.remaining());
      return new TimedOut("it takes " + Durations.rounded(delay.get()));
    }
    Pause.of(delay.get());
    try {
      if (role == Role.STOPPED) {
        Files.deleteIfExists(file(call));
      } else {
        PrivateFiles.replace(file(call), role.name().toLowerCase(Locale.ROOT) + "\n");
      }
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed("the state file cannot be written: " + e.getMessage());
    }
  }

  /** The simulated result that {@code fail-on} or {@code unknown-on} requests. */
  private static Optional<AgentResult> orders(AgentCall call) {
    if (named(call, "fail-on")) {
      return Optional.of(AgentResult.failed("parameter 'fail-on' says so"));
    }
    return named(call, "unknown-on")
        ? Optional.of(new Unknown("simulated unknown result (parameter 'unknown-on')"))
        : Optional.empty();
  }

  private static boolean named(AgentCall call, String parameter) {
    String operation = call.operation().wireName();
    for (String word : BETWEEN_WORDS.split(call.parameter(parameter).orElse(""), -1)) {
      if (word.equals(operation) || word.equals(operation + "@" + call.node())) {
        return true;
      }
    }
    return false;
  }

  /** The state file. It exists while the resource runs, and contains the role. */
  private Path file(AgentCall call) {
    return call.parameter("state")
        .map(Path::of)
        .orElse(settings.runDirectory().resolve("dummy").resolve("r-" + call.resource().value()));
  }

  /**
   * The role in the state file, or {@link Role#STOPPED} if there is no file.
   *
   * @throws IOException if it cannot be read or contains no role
   */
  Role role(AgentCall call) throws IOException {
    try {
      return Role.valueOf(Files.readString(file(call)).strip().toUpperCase(Locale.ROOT));
    } catch (NoSuchFileException e) {
      return Role.STOPPED;
    } catch (IllegalArgumentException e) {
      throw new IOException(file(call) + " does not contain a role", e);
    }
  }
}
