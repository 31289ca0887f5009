package ha.model.yaml.read;

import ha.model.SecretNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The properties of an agent against which a configuration is validated.
 *
 * @param parameters in display order
 * @param binding true if a violation is an error; it is a warning if the cluster's nodes may have
 *     another version of the agent
 * @param promotable whether the agent supports promote and demote
 */
public record AgentSchema(List<Parameter> parameters, boolean binding, boolean promotable) {
  public AgentSchema {
    parameters = List.copyOf(parameters);
  }

  /**
   * One parameter.
   *
   * @param unless the parameters that can replace this one, separated by "or"
   * @param uniqueGroup resources of the agent must differ in the parameters of one group
   * @param check returns the problem with a value; empty if it is valid
   */
  public record Parameter(
      String name,
      boolean required,
      Optional<String> unless,
      Optional<String> uniqueGroup,
      Function<String, Optional<WrongValue>> check) {
    public boolean lacking(Set<String> given) {
      return required
          && !given.contains(name)
          && Stream.of(unless.orElse("").split(" or ")).noneMatch(given::contains);
    }
  }

  /**
   * Describes an invalid parameter value.
   *
   * @param fix the suggested value; empty if there is none
   */
  public record WrongValue(String expected, String fix) {}

  /** Finds a parameter by its name, or by the name of its secret-file variant. */
  Optional<Parameter> find(String name) {
    return parameters.stream()
        .filter(p -> p.name().equals(name))
        .findFirst()
        .or(() -> SecretNames.heldByFile(name).flatMap(this::find));
  }

  public List<String> names() {
    return parameters.stream().map(Parameter::name).toList();
  }

  /** The parameter names, with each secret replaced by its secret-file variant. */
  List<String> writableNames() {
    return names().stream()
        .map(name -> SecretNames.isSecret(name) ? SecretNames.fileOf(name) : name)
        .toList();
  }
}
