package ha.policy.placement;

import ha.model.Role;
import ha.model.definition.OptionNames;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Reason;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import ha.policy.facts.FailCounts;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.options.OptionValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a typed VM from which its choices follow.
 *
 * @param volumes the promotable clones that it needs
 */
record VmState(Placements places, Resource vm, List<Resource> volumes) {
  /** The working server whose memory it uses. Of two copies, the one with the volumes counts. */
  @Nullable Node source() {
    Node node = vm.current();
    if (vm.active.size() > 1 && vm.partialTarget == null) {
      node = vm.active.stream().filter(this::isPromotedOn).findFirst().orElse(node);
    }
    return node != null && node.sound() ? node : null;
  }

  boolean runs() {
    return source() != null && !vm.stopNeeded;
  }

  boolean isWanted() {
    return !places.facts.options.stopAll() && !places.of(vm).becomes(Role.STOPPED);
  }

  boolean has(String option) {
    return OptionValues.flag(vm.options, option, false);
  }

  boolean isPromotedOn(Node node) {
    return volumes.stream()
        .allMatch(volume ->
            volume.primitives().stream()
                .anyMatch(
                    replica -> replica.role == Role.PROMOTED && replica.active.contains(node)));
  }

  /** The server on which it runs, or on which it has run since its volumes were promoted there. */
  @Nullable Node home() {
    if (source() != null || volumes.isEmpty()) {
      return source();
    }
    return places.facts.nodes.stream()
        .filter(node -> node.sound() && isPromotedOn(node) && hasStoppedSincePromotion(node))
        .findFirst()
        .orElse(null);
  }

  private boolean hasStoppedSincePromotion(Node node) {
    int promoted =
        volumes.stream()
            .flatMap(volume -> volume.primitives().stream())
            .mapToInt(replica -> lastCall(replica, "promote", node))
            .max()
            .orElse(-1);
    return lastCall(vm, "stop", node) > promoted;
  }

  private int lastCall(Resource r, String operation, Node node) {
    return places.historyOf(r, node).stream()
        .filter(op -> op.operation().equals(operation))
        .mapToInt(OperationRecord::callId)
        .max()
        .orElse(-1);
  }

  /** Whether it could migrate live, as far as that is known before the actions are ordered. */
  boolean isLive() {
    return vm.liveMigration
        && !vm.failed
        && vm.active.size() == 1
        && vm.dangling.isEmpty()
        && vm.partialTarget == null
        && volumes.stream().allMatch(volume -> places.handovers.carries(volume, vm));
  }

  /** A move without a target bans the server, but must not stop a VM that cannot leave. */
  boolean isOnlyAskedToLeave(Node node) {
    List<Reason> bans =
        places.contributions(vm, node).stream()
            .filter(reason -> reason.score().filter(score -> score.isMinusInfinite()).isPresent())
            .toList();
    return !bans.isEmpty()
        && bans.stream().allMatch(ban -> ban.definition().filter(Move::isKey).isPresent());
  }

  /**
   * Whether a fence takes its server, or has taken it. A VM that stopped elsewhere is no victim.
   */
  boolean isFenceVictim() {
    return home() == null
        && !(volumes.isEmpty() && hasFailedOnAWorkingNode())
        && places.facts.nodes.stream()
            .anyMatch(node ->
                node.unclean
                    ? vm.active.contains(node)
                    : node.standing == Standing.FENCED && isAllowedOn(node));
  }

  /** Disk files have no promotion that shows where the VM last ran. */
  private boolean hasFailedOnAWorkingNode() {
    return places.facts.nodes.stream()
        .anyMatch(node -> node.sound() && !FailCounts.failures(vm, node).isEmpty());
  }

  private boolean isAllowedOn(Node node) {
    return volumes.stream().allMatch(volume -> places.score(volume, node) > -Scores.INFINITY);
  }

  /** Whether nothing suggests that its start would fail. */
  boolean isReady() {
    return places.facts.nodes.stream()
        .filter(Node::available)
        .noneMatch(node -> node.attributes.containsKey(CannotRun.attribute(vm.id)));
  }

  boolean isDisplaceable() {
    return has(OptionNames.Internal.DISPLACEABLE);
  }
}
