package ha.core;

import ha.core.controller.Controller;
import ha.core.controller.state.FenceCheckResult;
import ha.fencing.FenceTopology;
import ha.membership.agreement.AgreementEvent;
import ha.model.DeviceId;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Only the leader fences. A leader that cannot use a node's fence devices therefore hands the
 * leadership to a member that can.
 */
final class FenceHandover {
  /** Keeps the leadership from circling quickly when no member can fence. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** Whether a member's checks show that it can fence a node. Ordered from best to worst. */
  private enum Access {
    WORKS,
    UNKNOWN,
    FAILS
  }

  private final NodeName self;
  private Optional<MonoTime> last = Optional.empty();

  FenceHandover(NodeName self) {
    this.self = self;
  }

  /**
   * The handover that is due while this leader fences those nodes, if any.
   *
   * @param failed a whole attempt has just failed, so even a member that has no check result is a
   *     better choice
   */
  Optional<AgreementEvent> handOverIfNeeded(
      Set<NodeName> targets, boolean failed, Controller controller, MonoTime now) {
    boolean paused = last.filter(at -> now.since(at).compareTo(PAUSE) < 0).isPresent();
    if (targets.isEmpty() || paused || !controller.isLeading()) {
      return Optional.empty();
    }
    Optional<AgreementEvent> handover =
        controller.definitions().flatMap(d -> choose(targets, failed, d, controller.record()));
    last = handover.isPresent() ? Optional.of(now) : last;
    return handover;
  }

  private Optional<AgreementEvent> choose(
      Set<NodeName> targets, boolean failed, Definitions definitions, ClusterRecord record) {
    for (NodeName target : targets) {
      Checks checks = new Checks(target, FenceTopology.levels(definitions, target), record);
      if (checks.levels().isEmpty() || (!failed && checks.of(self) != Access.FAILS)) {
        continue;
      }
      Optional<NodeName> successor =
          record.members().keySet().stream()
              .filter(node -> !node.equals(self) && !targets.contains(node))
              .filter(node -> !definitions.witnesses().contains(node))
              .filter(node ->
                  checks.of(node) == Access.WORKS || (failed && checks.of(node) == Access.UNKNOWN))
              // The next one by name, so that every member gets its turn.
              .min(
                  Comparator.<NodeName, Access>comparing(checks::of)
                      .thenComparing(node -> node.compareTo(self) < 0)
                      .thenComparing(Comparator.naturalOrder()));
      if (successor.isPresent()) {
        return successor.map(
            to -> new AgreementEvent.HandOver(to, "this node cannot fence " + target));
      }
    }
    return Optional.empty();
  }

  private record Checks(NodeName target, List<List<DeviceId>> levels, ClusterRecord record) {
    /** One level must work, with all its devices. */
    Access of(NodeName member) {
      return levels.stream()
          .flatMap(
              level -> level.stream().map(id -> of(member, id)).max(Access::compareTo).stream())
          .min(Access::compareTo)
          .orElse(Access.FAILS);
    }

    private Access of(NodeName member, DeviceId device) {
      return FenceCheckResult.of(device, target, record.attributes()).stream()
          .filter(check -> check.by().equals(member))
          .map(check -> check.good() ? Access.WORKS : Access.FAILS)
          .findFirst()
          .orElse(Access.UNKNOWN);
    }
  }
}
