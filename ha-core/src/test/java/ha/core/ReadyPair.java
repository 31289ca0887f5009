package ha.core;

import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;

/** Two nodes with the real scheduler, and one service that fits on either. */
public final class ReadyPair {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final String CLUSTER =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu], utilization: {memory: 100}}
        bob: {links: [127.0.0.2], fence: [pdu], utilization: {memory: 100}}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        web: {agent: dummy, utilization: {memory: 60}, prefers: {bob: 100}}
      """;

  private ReadyPair() {}

  static Bus running(String yaml) {
    Bus bus = new Bus(yaml, List.of(ALICE, BOB));
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    bus.pass(Duration.ofSeconds(5));
    return bus;
  }

  public static ApiView leaderView() {
    Bus bus = running(CLUSTER);
    return bus.core(bus.leader()).apiView();
  }
}
