package ha.model.yaml;

import ha.model.definition.Definitions;
import ha.model.definition.Foundation;
import ha.model.definition.Foundations;
import java.util.List;

/** What can only be said of the definitions as a whole. Each check tells of its findings once. */
final class Checks {
  private Checks() {}

  static void run(DefinitionsReader.Result read, Reading reading) {
    Definitions definitions = read.definitions();
    Findings findings = reading.findings;
    SizeChecks.run(definitions, findings);
    NodeChecks.run(read, findings);
    FencingCoverage.run(read, reading);
    Ties ties = new Ties(definitions);
    OrderingCycles.run(definitions, ties, findings);
    TogetherChecks.run(definitions, ties, findings);
    PlacementChecks.run(definitions, ties, reading);
    ParameterChecks.run(definitions, reading);
    PromotableChecks.run(definitions, reading);
    ReachedChecks.run(definitions, findings);
    TimeChecks.run(definitions, findings);
    SharingChecks.run(definitions, findings);
    List<Foundation> foundations = Foundations.of(definitions);
    InterleaveChecks.run(definitions, foundations, findings);
    FoundationChecks.run(foundations, ties, findings);
    MountChecks.run(definitions, ties, findings);
    AttributeChecks.run(definitions, findings);
    AddressChecks.run(definitions, findings);
    VirtualNodeChecks.run(definitions, findings);
  }
}
