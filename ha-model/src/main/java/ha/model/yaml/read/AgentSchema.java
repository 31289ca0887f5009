package ha.model.yaml.read;

import ha.model.SecretNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an agent takes, as far as a file can be checked for it.
 *
 * @param parameters in the order in which they are listed to people
 * @param binding whether a mistake is an error; of agents whose version on the cluster's nodes may
 *     be another one, it is a warning
 * @param promotable whether the agent has promote and demote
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
   * @param check says what is wrong with a value; empty if it is good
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
   * That a parameter does not take a value.
   *
   * @param fix what to write instead, or empty where that is not known
   */
  public record WrongValue(String expected, String fix) {}

  /** Also what is given by the name of a file that holds it. */
  Optional<Parameter> find(String name) {
    return parameters.stream()
        .filter(p -> p.name().equals(name))
        .findFirst()
        .or(() -> SecretNames.heldByFile(name).flatMap(this::find));
  }

  public List<String> names() {
    return parameters.stream().map(Parameter::name).toList();
  }

  /** The same, secrets by the names of what may stand in a file in their place. */
  List<String> writableNames() {
    return names().stream()
        .map(name -> SecretNames.isSecret(name) ? SecretNames.fileOf(name) : name)
        .toList();
  }
}
