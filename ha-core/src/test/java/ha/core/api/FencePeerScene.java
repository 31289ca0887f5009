package ha.core.api;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerRequest;
import ha.api.MetricFacts;
import ha.api.Refusal;
import ha.core.api.replica.ReplicaHandler;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.CallResult;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeReport;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.plan.Plan;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A resource on two nodes has lost its peer, and asks whether it may continue. Alice leads. */
public abstract class FencePeerScene {
  protected static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");
  protected static final NodeName ALICE = new NodeName("alice");
  protected static final NodeName BOB = new NodeName("bob");
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu], preference: 1}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        web: {agent: dummy}
      """;

  public final TreeMap<NodeName, NodeReport> reports = new TreeMap<>();
  protected ClusterRecord record = ClusterRecord.EMPTY;
  protected Set<NodeName> restarting = Set.of();
  private final String agent;
  private final String yaml;
  private int calls;

  /**
   * @param agent the agent of the requesting resource
   * @param resource its definition, in YAML
   */
  public FencePeerScene(String agent, String resource) {
    this.agent = agent;
    this.yaml = YAML + "  " + resource + "\n";
  }

  public void reports(NodeName node, OperationRecord... history) {
    reports.put(
        node, new NodeReport(1, List.of(history), List.of(), new TreeMap<>(), false, List.of()));
  }

  /** An operation that ended as expected. */
  public OperationRecord done(String resource, String operation, int exitCode) {
    return Ended.well(resource, agent, operation, ++calls, exitCode);
  }

  public void commit(LedgerEntry entry) {
    record = record.apply(new Position(new Term(1), record.position().index() + 1), entry);
  }

  public String yaml() {
    return yaml;
  }

  public Definitions definitions() {
    return new YamlReader().read("test.yaml", yaml()).definitions().orElseThrow();
  }

  protected ApiView situation(Instant now) {
    return new ApiView(
        now,
        ALICE,
        record,
        Optional.of(definitions()),
        new Term(1),
        Optional.of(ALICE),
        Optional.of(
            new LeaderView(
                new Term(1),
                Plan.EMPTY,
                reports,
                true,
                Set.of(),
                List.of(),
                FormerConfigurations.NONE,
                restarting)),
        NodeReport.EMPTY,
        new QuorumStatus(true, 2, 2, 2, "2 nodes agree", Optional.empty()),
        new TreeMap<>(),
        new TreeMap<>(),
        Build.NEWEST,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }

  /** The response, whether it is immediate or follows a commit. */
  public static FencePeerAnswer answer(CallResult result) {
    return switch (result) {
      case CallResult.Answered a -> Json.read(a.reply().body(), FencePeerAnswer.class);
      case CallResult.ToCommit r -> (FencePeerAnswer) r.answer().apply("0.0", ClusterRecord.EMPTY);
      case CallResult other -> throw new AssertionError(other);
    };
  }

  /** Handles a request that arrives on a node. */
  public CallResult ask(NodeName node, FencePeerRequest request, Instant now) {
    ApiCall call = new ApiCall("POST", Endpoints.FENCE_PEER.path(), "", "", "root@" + node);
    try {
      return new ReplicaHandler(situation(now), definitions(), call).handle(request);
    } catch (Refusal e) {
      return new CallResult.Refused(e.error());
    }
  }
}
