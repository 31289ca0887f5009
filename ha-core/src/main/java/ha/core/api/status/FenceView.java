package ha.core.api.status;

import ha.api.FenceChecks;
import ha.api.FenceIdentity;
import ha.api.NodeStatus.CheckState;
import ha.api.NodeStatus.FenceDeviceStatus;
import ha.api.StatusProblem;
import ha.core.api.status.DeviceProblems.FenceDeviceFailed;
import ha.core.api.view.ApiView;
import ha.core.api.view.QuorumProblems;
import ha.core.controller.state.FenceCheckResult;
import ha.core.identity.RequestedFenceTest;
import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.PairTopology;
import ha.model.ledger.FenceDiskAccess;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reports the fence devices of each node and the results of their checks. */
public record FenceView(ApiView situation, Definitions definitions) {

  /** True if the history may show an open fence of this member that is no longer needed. */
  static boolean isCanceled(ApiView situation, NodeName node) {
    return situation.isSettled()
        && situation.record().node(node).standing() == Standing.MEMBER
        && situation.standing(node) == Standing.MEMBER
        && !situation.isToBeFenced(node)
        && situation.plan().actions().stream()
            .noneMatch(a -> a instanceof PlannedAction.Fence fence && fence.node().equals(node));
  }

  List<FenceDeviceStatus> devices(NodeName node) {
    return ids(node).stream().map(id -> device(id, node)).toList();
  }

  private List<DeviceId> ids(NodeName node) {
    return FenceTopology.levels(definitions, node).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private String agent(DeviceId id) {
    FenceDeviceDefinition definition = definitions.fenceDevices().get(id);
    return definition == null ? "" : definition.agent();
  }

  private List<FenceCheckResult> proofs(DeviceId id, NodeName node) {
    // Without a leader, local results are not in the cluster state.
    var known = new TreeMap<>(situation.record().attributes());
    TreeMap<String, String> own =
        new TreeMap<>(known.getOrDefault(situation.self(), Collections.emptySortedMap()));
    own.putAll(situation.own().attributes());
    known.put(situation.self(), own);
    return FenceCheckResult.of(id, node, known);
  }

  /** Failed if any member's check failed. The time is the oldest of the members' last checks. */
  private FenceDeviceStatus device(DeviceId id, NodeName node) {

    List<FenceCheckResult> proofs = proofs(id, node);
    Optional<FenceCheckResult> failed = proofs.stream().filter(p -> !p.good()).findFirst();
    Optional<Instant> oldest =
        proofs.stream().map(FenceCheckResult::at).min(Comparator.naturalOrder());
    Optional<String> fault =
        failed
            .map(p -> p.detail() + " (from " + p.by() + ")")
            .or(() ->
                proofs.stream().flatMap(p -> diskFault(id, p.by(), node).stream()).findFirst());
    CheckState state =
        proofs.isEmpty()
            ? CheckState.UNCHECKED
            : fault.isPresent() ? CheckState.FAILED : CheckState.OK;
    return new FenceDeviceStatus(
        id, agent(id), state, oldest, fault.orElse(""), identity(id, node));
  }

  /**
   * Why {@code by} cannot fence {@code target} through this device now, if it is a fence disk. The
   * last check can be an hour old, but each node reports its access within seconds.
   */
  public Optional<String> diskFault(DeviceId id, NodeName by, NodeName target) {
    if (!DeviceTrait.MESSAGE_DISK.appliesTo(agent(id))) {
      return Optional.empty();
    }
    for (NodeName node : List.of(by, target)) {
      if (FenceDiskAccess.UNREADABLE.isReportedBy(node, situation.record())) {
        return Optional.of(node + " cannot read the fence disk");
      }
    }
    return Optional.of(by + " cannot write to the fence disk")
        .filter(_ -> FenceDiskAccess.UNWRITABLE.isReportedBy(by, situation.record()));
  }

  private Optional<FenceIdentity> identity(DeviceId id, NodeName node) {
    return Optional.of(new IdentityView(situation, definitions).of(id, node));
  }

  /** The check result of each other member for each device. */
  public FenceChecks checks(NodeName node) {
    List<FenceChecks.Check> checks = new ArrayList<>();
    List<List<DeviceId>> levels = FenceTopology.levels(definitions, node);
    for (int level = 1; level <= levels.size(); level++) {
      for (DeviceId id : levels.get(level - 1)) {
        for (NodeName by : situation.record().members().keySet()) {
          if (!by.equals(node) && !definitions.witnesses().contains(by)) {
            checks.add(check(level, id, node, by));
          }
        }
      }
    }
    return new FenceChecks(node, checks, new IdentityView(situation, definitions).warnings(node));
  }

  private FenceChecks.Check check(int level, DeviceId id, NodeName node, NodeName by) {

    Optional<FenceCheckResult> proof =
        proofs(id, node).stream().filter(p -> p.by().equals(by)).findFirst();
    CheckState state =
        proof.map(p -> p.good() ? CheckState.OK : CheckState.FAILED).orElse(CheckState.UNCHECKED);
    return new FenceChecks.Check(
        level,
        id,
        agent(id),
        by,
        state,
        proof.map(FenceCheckResult::at),
        proof.map(FenceCheckResult::detail).orElse(""),
        identity(id, node));
  }

  /** Devices that fail or are unsafe. */
  List<StatusProblem> problems() {
    List<StatusProblem> found = new ArrayList<>();
    for (NodeName node : definitions.nodes().keySet()) {
      for (DeviceId id : ids(node)) {
        proofs(id, node).stream()
            .filter(p -> !p.good())
            .findFirst()
            .ifPresent(p -> found.add(problem(p)));
      }
      found.addAll(new IdentityView(situation, definitions).warnings(node));
    }
    return found;
  }

  /** A failed device, if every fencing level of the node has one that fails from this node. */
  Optional<FenceCheckResult> blocker(NodeName node) {
    List<Optional<FenceCheckResult>> levels =
        FenceTopology.levels(definitions, node).stream()
            .map(level ->
                level.stream()
                    .flatMap(id -> proofs(id, node).stream())
                    .filter(check -> !check.good() && check.by().equals(situation.self()))
                    .findFirst())
            .toList();
    return levels.isEmpty() || levels.contains(Optional.empty())
        ? Optional.empty()
        : levels.getFirst();
  }

  /** The command that sets a new password, if a device of the node rejects the current one. */
  Optional<Fix> passwordFix(NodeName node) {
    return ids(node).stream()
        .flatMap(id -> proofs(id, node).stream())
        .filter(FenceCheckResult::isBadPassword)
        .findFirst()
        .map(this::passwordFix);
  }

  private Fix passwordFix(FenceCheckResult check) {
    Fix fix = Fix.hactl("fence", "password", check.device());
    for (NodeName node : definitions.nodes().keySet()) {
      if (situation.quorum().held()
          && !definitions.witnesses().contains(node)
          && situation.standing(node) != Standing.MEMBER) {
        fix = fix.with("--without", node);
      }
    }
    return fix.after("enter the fence device's current password");
  }

  private StatusProblem problem(FenceCheckResult check) {
    NodeName node = check.target();
    boolean fencing =
        situation.record().isFenceOrdered(node, situation.record().node(node).incarnation())
            && !isCanceled(situation, node);
    boolean watchdog = RequestedFenceTest.resetsOnly(definitions, List.of(List.of(check.device())));
    var kind =
        new FenceDeviceFailed(
            check.device(), node, check.by(), check.sentence(), fencing, watchdog);
    Optional<Instant> since = Optional.of(check.at());
    if (fencing) {
      return StatusProblem.of(Severity.ERROR, node, kind)
          .withTimes(since, Optional.empty())
          .withFixes(
              List.of(
                  situation.definitions().filter(PairTopology::isPair).isPresent()
                      ? QuorumProblems.forceQuorum(node)
                      : QuorumProblems.confirmOff(node)));
    }
    return StatusProblem.of(Severity.WARNING, node, kind)
        .withTimes(since, Optional.of(check.at().plus(FenceCheckResult.AGAIN_AFTER_FAILURE)))
        .withFixes(check.isBadPassword() ? List.of(passwordFix(check)) : kind.message().fixes());
  }
}
