package ha.agents;

import ha.model.definition.AgentRef;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.yaml.read.AgentCatalog;
import ha.model.yaml.read.AgentSchema;
import ha.model.yaml.read.AgentSchema.WrongValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** The parameter schemas of this host's agents, for configuration checks. Thread-safe. */
public final class AgentsCatalog implements AgentCatalog {
  /** The default plugin directory. The daemon's configuration can override it. */
  public static final Path PLUGINS = Path.of("/usr/local/lib/had/agents");

  private final Agents agents;
  private final boolean scriptsToo;
  private final SortedSet<String> bareNames;

  /** Includes the agents on the class path and in the default plugin directory. */
  public AgentsCatalog() {
    this(usual(), true);
  }

  private AgentsCatalog(Agents agents, boolean scriptsToo) {
    this.agents = agents;
    this.scriptsToo = scriptsToo;
    this.bareNames = Collections.unmodifiableSortedSet(agents.bareNames());
  }

  /** Includes only the agents whose metadata is available without running a program. */
  public static AgentsCatalog withoutScripts(Agents agents) {
    return new AgentsCatalog(agents, false);
  }

  static Agents usual() {
    AgentSettings settings = AgentSettings.nowhere();
    return Files.isReadable(PLUGINS)
        ? Agents.discover(settings, PLUGINS)
        : Agents.discover(settings);
  }

  @Override
  public SortedSet<String> resourceAgents() {
    return bareNames;
  }

  @Override
  public SortedSet<String> fenceAgents() {
    return new TreeSet<>(FenceDeviceDefinition.BUILT_IN);
  }

  @Override
  public Optional<AgentSchema> schema(AgentRef ref) {
    if (!scriptsToo && !ref.standard().equals(AgentRef.BUILT_IN)) {
      return Optional.empty();
    }
    return agents
        .find(ref)
        .flatMap(agent ->
            agent.describe() instanceof AgentMetadata metadata
                ? Optional.of(schema(metadata, ref.standard().equals(AgentRef.BUILT_IN)))
                : Optional.empty());
  }

  /** Value types are not enforced for scripts, whose metadata gives them only as hints. */
  private static AgentSchema schema(AgentMetadata metadata, boolean ours) {
    List<AgentSchema.Parameter> parameters = new ArrayList<>();
    for (AgentMetadata.Parameter p : metadata.parameters()) {
      Optional<String> unless =
          ours ? AgentTable.requiredUnless(metadata.name(), p.name()) : Optional.empty();
      Function<String, Optional<WrongValue>> check =
          value ->
              p.expected(value)
                  .filter(expected -> ours)
                  .map(e -> new WrongValue(e, ValueAdvice.of(metadata, p, value)));
      boolean required = p.required() || unless.isPresent();
      parameters.add(new AgentSchema.Parameter(p.name(), required, unless, p.uniqueGroup(), check));
    }
    return new AgentSchema(List.copyOf(parameters), ours, metadata.promotable());
  }
}
