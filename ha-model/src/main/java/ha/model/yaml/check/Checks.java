package ha.model.yaml.check;

import ha.model.definition.Definitions;
import ha.model.definition.ImpliedDependencies;
import ha.model.definition.ImpliedDependency;
import ha.model.yaml.read.ReadContext;
import ha.model.yaml.syntax.Findings;
import java.util.List;

/** Runs the checks that need the whole configuration. Each finding is reported once. */
public final class Checks {
  private Checks() {}

  public static void run(Definitions definitions, ReadContext context) {
    Findings findings = context.findings;
    ConstraintGraph graph = new ConstraintGraph(definitions);
    List<ImpliedDependency> foundations = ImpliedDependencies.of(definitions);
    SizeChecks.run(definitions, findings);
    new NodeChecks(definitions, context.clusterPlaces, findings).run();
    new FencingChecks(definitions, context, findings).run();
    new MigrationChecks(definitions, context.clusterPlaces, findings).run();
    new OrderingCycles(graph, findings).run(definitions);
    new PlacementChecks(definitions, graph, context).run();
    definitions.resources().values().forEach(new AgentChecks(context)::check);
    new SharingChecks(definitions, findings).run();
    new InterleaveChecks(definitions, findings).run(foundations);
    new ImpliedDependencyChecks(graph, findings).run(foundations);
    new MountChecks(definitions, graph, findings).run();
    new AttributeChecks(findings).run(definitions);
  }
}
