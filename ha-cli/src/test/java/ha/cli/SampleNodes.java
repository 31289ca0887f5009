package ha.cli;

import static ha.cli.Samples.ago;

import ha.api.FenceIdentity;
import ha.api.NodeStatus;
import ha.api.NodeStatus.CheckState;
import ha.api.NodeStatus.FenceDeviceStatus;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Nodes of the sample clusters. */
final class SampleNodes {
  private SampleNodes() {}

  static NodeStatus member(NodeName name, int number) {
    return new NodeStatus(
        name,
        Standing.MEMBER,
        Optional.of(ago(Duration.ofDays(3))),
        new Incarnation(16 + number),
        "",
        false,
        false,
        links(number, LinkState.UP, LinkState.UP),
        device(name, CheckState.OK),
        Optional.empty(),
        List.of(),
        Optional.of("1.0"),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  static NodeStatus gone(NodeName name) {
    return new NodeStatus(
        name,
        Standing.LOST,
        Optional.of(ago(Duration.ofSeconds(40))),
        new Incarnation(17),
        "",
        false,
        false,
        links(1, LinkState.DOWN, LinkState.DOWN),
        device(name, CheckState.OK),
        Optional.empty(),
        List.of(),
        Optional.of("1.0"),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  static List<LinkStatus> links(int host, LinkState first, LinkState second) {
    return List.of(link(0, "10.0.0." + host, first), link(1, "192.168.9." + host, second));
  }

  private static LinkStatus link(int number, String address, LinkState state) {
    return new LinkStatus(
        number,
        address,
        state,
        Optional.of(ago(Duration.ofDays(3))),
        Optional.of(7805),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  static List<FenceDeviceStatus> device(NodeName node, CheckState state) {
    Optional<Instant> checked =
        state == CheckState.UNCHECKED ? Optional.empty() : Optional.of(ago(Duration.ofMinutes(2)));
    String detail = state == CheckState.FAILED ? "no answer" : "";
    Optional<FenceIdentity> proven =
        Optional.of(
            new FenceIdentity(FenceIdentity.Proof.REAL_FENCE, Optional.empty(), Optional.empty()));
    return List.of(
        new FenceDeviceStatus(new DeviceId(node + "-bmc"), "ipmi", state, checked, detail, proven));
  }
}
