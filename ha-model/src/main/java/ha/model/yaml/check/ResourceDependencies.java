package ha.model.yaml.check;

import ha.model.ResourceId;
import ha.model.definition.Definitions;

/** The mandatory dependencies between resources, from groups and constraints of any form. */
public final class ResourceDependencies {
  private final ConstraintGraph graph;

  public ResourceDependencies(Definitions definitions) {
    graph = new ConstraintGraph(definitions);
  }

  /** Whether {@code user} must run with {@code provider} or start after it, even indirectly. */
  public boolean dependsOn(ResourceId user, ResourceId provider) {
    ResourceId whole = graph.whole(provider);
    return graph.beside(user, other -> other.resource().equals(whole)).isPresent()
        || graph
            .before(graph.begin(user, "start"), at -> at.resource().equals(provider))
            .isPresent();
  }
}
