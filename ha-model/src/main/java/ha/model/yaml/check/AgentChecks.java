package ha.model.yaml.check;

import ha.model.SecretNames;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.OptionNames;
import ha.model.definition.ParameterKeys;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.read.AgentSchema;
import ha.model.yaml.read.ReadContext;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.write.ResourceWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that each agent supports its use and gets its required parameters, and that no two
 * resources share the values of unique parameters.
 */
final class AgentChecks {
  private final ReadContext context;

  /** The resource that uses each combination of unique parameter values. */
  private final Map<Claim, Primitive> claimed = new HashMap<>();

  private record Claim(AgentRef agent, SortedMap<String, String> values) {}

  AgentChecks(ReadContext context) {
    this.context = context;
  }

  void check(ResourceDefinition resource) {
    resource.withParameters(this::parameters);
    for (Primitive primitive : resource.primitives()) {
      if (isPromoted(resource)) {
        promotable(primitive);
      } else if (DrbdVolumes.isOne(primitive)) {
        neverWritten(primitive, resource);
      }
      if (resource instanceof Bundle) {
        notRun(
            primitive.position(),
            "'" + primitive.id() + "' runs inside the containers of '" + resource.id() + "'",
            "let the container image start the service, and remove the key 'run'");
      } else {
        remoteNodes(primitive);
      }
    }
  }

  private void parameters(Primitive primitive, List<AttributeSet> parameters) {
    Optional<AgentSchema> schema = context.schema(primitive.agent());
    if (schema.isEmpty()) {
      return;
    }
    List<String> names = schema.get().names();
    Keys keys = ParameterKeys.ofAgent(primitive.agent());
    Set<String> given = new TreeSet<>();
    for (AttributeSet set : parameters) {
      given.addAll(keys.withCurrentNames(set.values()).keySet());
      set.values().keySet().stream()
          .flatMap(n -> SecretNames.heldByFile(n).stream())
          .forEach(given::add);
    }
    List<String> meant =
        given.stream()
            .filter(name -> !names.contains(name))
            .flatMap(name -> Spelling.nearest(name, names).stream())
            .toList();
    given.addAll(meant);
    List<String> missing =
        schema.get().parameters().stream()
            .filter(parameter -> parameter.lacking(given))
            .map(AgentSchema.Parameter::name)
            .toList();
    if (!missing.isEmpty() && !context.partlyRead.contains(primitive.id())) {
      context.findings.add(
          FindingCode.CONFIG_MISSING_PARAMETER,
          schema.get().binding(),
          primitive.position(),
          "resource '"
              + primitive.id()
              + "' is missing required parameters of agent '"
              + primitive.agent()
              + "': "
              + String.join(", ", missing),
          "",
          primitive.parameters().isEmpty()
              ? "add with: {" + String.join(": …, ", missing) + ": …}"
              : "add " + String.join(": …, ", missing) + ": … under the key 'with'");
    }
    unique(primitive, parameters, schema.get());
  }

  /** Skips values that depend on a rule, because they may never apply together. */
  private void unique(Primitive primitive, List<AttributeSet> parameters, AgentSchema schema) {
    SortedMap<String, SortedMap<String, String>> groups = new TreeMap<>();
    for (AgentSchema.Parameter parameter : schema.parameters()) {
      Optional<String> value =
          AttributeSet.withoutRule(
              parameters, ParameterKeys.ofAgent(primitive.agent()).releasedName(parameter.name()));
      if (parameter.uniqueGroup().isPresent() && value.isPresent()) {
        groups
            .computeIfAbsent(parameter.uniqueGroup().get(), g -> new TreeMap<>())
            .put(parameter.name(), value.get());
      }
    }
    for (SortedMap<String, String> values : groups.values()) {
      Primitive first = claimed.putIfAbsent(new Claim(primitive.agent(), values), primitive);
      if (first != null) {
        context.findings.add(
            FindingCode.CONFIG_DUPLICATE_RESOURCE,
            schema.binding(),
            primitive.position(),
            "resources '"
                + first.id()
                + "' and '"
                + primitive.id()
                + "' have the same "
                + String.join(", ", values.keySet()),
            "a different value for each resource of agent '" + primitive.agent() + "'",
            "change one of them; '" + first.id() + "' is defined at " + first.position());
      }
    }
  }

  private void neverWritten(Primitive volume, ResourceDefinition resource) {
    boolean alone = ResourceWriter.name(resource).equals(volume.id());
    context.findings.error(
        FindingCode.CONFIG_NOT_PROMOTABLE,
        volume.position(),
        "DRBD resource '" + volume.id() + "' is not promotable, so its volumes can never be used",
        "a promotable resource",
        (alone ? "" : "move it out of '" + ResourceWriter.name(resource) + "' and ")
            + "write promotable: {notify: true}"
            + (alone && resource instanceof Clone ? " instead of clone" : ""));
  }

  static boolean isPromoted(ResourceDefinition resource) {
    return switch (resource) {
      case Clone clone ->
          AttributeSet.withoutRule(clone.options(), OptionNames.Resource.PROMOTABLE)
              .equals(Optional.of("true"));
      case Bundle bundle -> bundle.container().promotedMax() > 0;
      case Primitive _, Group _ -> false;
    };
  }

  private void promotable(Primitive primitive) {
    Optional<AgentSchema> schema = context.schema(primitive.agent());
    if (schema.isPresent() && !schema.get().promotable()) {
      context.findings.add(
          FindingCode.CONFIG_NOT_PROMOTABLE,
          schema.get().binding(),
          primitive.position(),
          "'"
              + primitive.id()
              + "' is promotable, but agent '"
              + primitive.agent()
              + "' does not support promotion",
          "an agent that supports promote and demote",
          "use the key 'clone' instead of 'promotable' if you do not need a promoted instance");
    }
  }

  private void remoteNodes(Primitive primitive) {
    if (primitive.agent().has(AgentTrait.REMOTE_NODE)) {
      notRun(
          primitive.position(),
          "'" + primitive.id() + "' is a connection to a remote node",
          "run the cluster daemon 'had' on that node, and add the node to the cluster as a member");
    } else if (AttributeSet.withoutRule(primitive.options(), OptionNames.Resource.REMOTE_NODE)
        .isPresent()) {
      notRun(
          primitive.position(),
          "'" + primitive.id() + "' defines a guest node",
          "monitor the guest's services with the agent of '"
              + primitive.id()
              + "', and remove the option 'remote-node'");
    }
  }

  /**
   * Warns about remote nodes, guests and containers. The scheduler plans for them, but no daemon
   * runs resources there.
   */
  private void notRun(SourcePosition position, String what, String fix) {
    context.findings.warning(
        FindingCode.CONFIG_SIMULATION_ONLY,
        position,
        what + "; such a node can be simulated, but the cluster cannot run resources on it",
        "resources that run on cluster members",
        fix);
  }
}
