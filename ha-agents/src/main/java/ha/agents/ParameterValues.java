package ha.agents;

import ha.agents.AgentMetadata.Parameter;
import ha.model.Durations;
import ha.model.Sizes;
import ha.model.key.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The parameters of a call, validated against the agent's metadata. Defaults also come from the
 * metadata, so they are declared only once.
 */
public final class ParameterValues {
  private final AgentMetadata metadata;
  private final AgentCall call;

  private ParameterValues(AgentMetadata metadata, AgentCall call) {
    this.metadata = metadata;
    this.call = call;
  }

  /**
   * Validates all parameters.
   *
   * @throws WrongParameter with each invalid parameter and its expected values
   */
  public static ParameterValues of(AgentMetadata metadata, AgentCall call) {
    List<String> problems = metadata.problems(call.parameters());
    if (!problems.isEmpty()) {
      throw new WrongParameter(String.join("; ", problems));
    }
    return new ParameterValues(metadata, call);
  }

  /** Runs {@code reader}, and adds the parameter's name to its error message. */
  public static <T> T read(String parameter, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw new WrongParameter("parameter '" + parameter + "': " + e.getMessage());
    }
  }

  /** The configured value, or the default; empty if there is neither. */
  public Optional<String> text(String name) {
    return call.parameter(name)
        .or(() -> call.parameter(metadata.releasedName(name)))
        .or(() -> parameter(name).defaultValue());
  }

  /** The value of a parameter that is required or has a default. */
  public String need(String name) {
    return text(name).orElseThrow(() -> new IllegalStateException("no default for " + name));
  }

  /** Reads a duration that is required or has a default. */
  public Duration duration(String name) {
    return Durations.readAny(need(name)).orElseThrow();
  }

  public Optional<Duration> durationIfGiven(String name) {
    return text(name).flatMap(Durations::readAny);
  }

  /** Reads an integer that is required or has a default. */
  public long integer(String name) {
    return Long.parseLong(need(name).strip());
  }

  /** Reads an optional size, in bytes. */
  public Optional<Long> bytes(String name) {
    return text(name).flatMap(Sizes::read);
  }

  /** Reads a boolean that is required or has a default. */
  public boolean flag(String name) {
    return new Kind.Flag().readKindly(need(name)).map(Boolean::valueOf).orElseThrow();
  }

  /** Reads an optional path. */
  public Optional<Path> path(String name) {
    return text(name).map(Path::of);
  }

  private Parameter parameter(String name) {
    return metadata.parameters().stream()
        .filter(p -> p.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no parameter " + name));
  }
}
