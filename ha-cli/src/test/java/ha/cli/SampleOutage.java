package ha.cli;

import ha.api.ClusterStatus;
import ha.api.ClusterStatus.DownService;
import ha.api.NodeStatus;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.FencingProblems.FenceObstacle;
import ha.model.plan.FencingProblems.NodeCannotBeFenced;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Alice is lost and cannot be fenced, and carol boots after a fence. */
final class SampleOutage {
  private SampleOutage() {}

  static ClusterStatus status() {
    ClusterStatus s = Samples.beingFenced();
    NodeName alice = s.nodes().getFirst().name();
    var kind = new NodeCannotBeFenced(alice, "no heartbeat for 1s", true, FenceObstacle.NO_DEVICE);
    var since = Optional.of(s.at().minusSeconds(20));
    return new ClusterStatus(
        s.at(),
        s.cluster(),
        s.answeredBy(),
        s.leader(),
        s.term(),
        s.quorum(),
        s.revision(),
        s.lastChange(),
        false,
        false,
        List.of(
            node(s.nodes().get(0), Standing.LOST, Map.of()),
            node(s.nodes().get(1), Standing.MEMBER, Map.of("connectivity", "2", "rack", "4")),
            node(s.nodes().get(2), Standing.FENCED, Map.of())),
        s.witnesses(),
        s.resources().subList(0, 1),
        s.overrides(),
        List.of(StatusProblem.of(Severity.ERROR, alice, kind)),
        s.detection(),
        List.of(
            new DownService(new ResourceId("web-ip"), since, Optional.of(alice), true),
            new DownService(new ResourceId("web-server"), since, Optional.of(alice), false)),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  private static NodeStatus node(NodeStatus n, Standing standing, Map<String, String> attributes) {
    return new NodeStatus(
        n.name(),
        standing,
        n.since(),
        n.incarnation(),
        "",
        false,
        false,
        List.of(),
        n.fenceDevices(),
        Optional.empty(),
        List.of(),
        n.version(),
        n.installed(),
        new TreeMap<>(attributes),
        Optional.of(standing == Standing.FENCED),
        Optional.empty());
  }
}
