package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.OptionNames;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.ledger.PlacementMode;
import ha.model.message.Fix;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Decision;
import ha.model.plan.Meaning;
import ha.model.plan.Meaning.Together;
import ha.model.plan.Reason;
import ha.model.plan.VmMisplaced;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the place of a typed VM in terms of VMs, rules and memory. */
record VmExplainer(PlanFacts known) {
  private static final int MAX_NAMED = 5;

  boolean covers(ResourceId resource) {
    return PlacementMode.placesAsVm(known.definitions, resource);
  }

  /** Empty if the reason means the same for a VM as for any resource. */
  Optional<Cause> cause(Reason reason, ResourceId vm, NodeName node) {
    if (!covers(vm)) {
      return Optional.empty();
    } else if (reason.rule().equals(Decision.MEMORY) || reason.rule().equals("utilization")) {
      return Optional.of(full(reason, vm, node));
    } else if (isAboutItsDisk(reason, vm)) {
      return Optional.of(disk(vm, node));
    } else if (reason.meaning() instanceof Meaning.Awaits first && covers(first.other())) {
      String text =
          "it needs " + first.other() + ", which is not running" + BanExplainer.cited(reason);
      return Optional.of(Cause.at(reason.position(), text, Remedy.hactl("explain", first.other())));
    }
    return reason.meaning() instanceof Together rule
            && covers(rule.other())
            && rule.bond() != Together.Relation.WISHES
        ? Optional.of(rule(reason, rule, vm, node))
        : Optional.empty();
  }

  /** Whether the reason only says that the VM needs its own volume. */
  boolean isAboutItsDisk(Reason reason, ResourceId vm) {
    return covers(vm)
        && ConstraintPartners.other(reason.meaning())
            .filter(other -> known.top(other).equals(volume(vm)))
            .isPresent();
  }

  private ResourceId volume(ResourceId vm) {
    return Objects.requireNonNull(known.definitions.vms().get(vm)).volume(vm);
  }

  private Cause full(Reason reason, ResourceId vm, NodeName node) {
    List<ResourceId> others =
        known.definitions.vms().keySet().stream()
            .filter(other -> !other.equals(vm) && destination(other).equals(Optional.of(node)))
            .toList();
    List<Remedy> remedies = new ArrayList<>();
    if (!isRunning(vm) && others.stream().anyMatch(other -> priority(other) < priority(vm))) {
      remedies.add(
          Remedy.of(
              Fix.hactl("start", vm)
                  .after("to see whether stopping VMs with a lower priority makes room, run")));
    }
    if (!others.isEmpty()) {
      remedies.add(Remedy.act("stop another VM on " + node));
    }
    if (reason.rule().equals(Decision.MEMORY)) {
      remedies.add(Remedy.act("give " + vm + " less memory"));
    }
    if (known.node(node).filter(defined -> !defined.utilization().isEmpty()).isPresent()) {
      remedies.add(
          Remedy.edit(
              known.position(node),
              "increase the capacity ('utilization') of " + node + " if possible"));
    }
    String users =
        others.isEmpty() ? "" : " (used by " + Phrases.few(others, MAX_NAMED, ", ") + ")";
    return new Cause(reason.text() + users, known.position(vm), remedies);
  }

  private Cause disk(ResourceId vm, NodeName node) {
    ResourceId volume = volume(vm);
    List<Decision> replicas = known.decisions(volume.value());
    Optional<Decision> replica =
        replicas.stream()
            .filter(one -> PlanFacts.destination(one).equals(Optional.of(node)))
            .findFirst();
    if (replica.isEmpty()) {
      // A node without a replica is banned by a constraint that the configuration does not contain.
      return known.constraint(Optional.of(volume + "-not-created-on-" + node)).isPresent()
          ? Cause.of(
              "that node has no replica of its disks",
              Remedy.edit(
                  known.position(vm), "to move a replica there, change 'storage.nodes' of " + vm))
          : Cause.of(
              "the replica of its disks does not run on that node",
              Remedy.hactl("explain", volume, "--on", node));
    }
    if (Stream.of(volume, known.definitions.whole(volume))
        .anyMatch(name ->
            known
                .constraint(Optional.of(OperatorOverride.ReplicaBehind.key(name, node)))
                .isPresent())) {
      return Cause.of(
          "the replica of its disks on that node is outdated",
          Remedy.wait("the VM can run there when the replica is in sync; see hactl drbd status"));
    }
    return replica.get().reasons().stream()
        .filter(why -> why.definition().isPresent() && !Move.isKey(why.definition().get()))
        .findFirst()
        .map(why ->
            Cause.at(
                why.position(),
                "a rule for its disks excludes that node: " + why.text(),
                Remedy.edit(
                    why.position(), "change the constraint " + why.definition().orElseThrow())))
        .orElseGet(() ->
            Cause.of(
                "the replica of its disks on that node is not ready",
                Remedy.of(Fix.hactl("drbd", "status").after("check that it is in sync"))));
  }

  private Cause rule(Reason reason, Together rule, ResourceId vm, NodeName node) {
    ResourceId other = rule.other();
    Optional<NodeName> there = destination(other);
    boolean beside = there.equals(Optional.of(node));
    int score = PlanFacts.score(reason).value();
    String wish =
        PlanFacts.score(reason).isMinusInfinite()
            ? beside ? "it must not run" : "it must run"
            : beside && score < 0 ? "it prefers not to run" : "it prefers to run";
    String text =
        "%s with %s, which %s%s"
            .formatted(
                wish,
                other,
                there.map(at -> beside ? "runs there" : "runs on " + at).orElse("is not running"),
                BanExplainer.cited(reason));
    if (!PlanFacts.score(reason).isMinusInfinite()) {
      return Cause.at(reason.position(), text);
    } else if (beside) {
      return Cause.at(
          reason.position(),
          text,
          Remedy.edit(
              reason.position(), "to let them share a server if necessary, give the rule a score"));
    }
    boolean movable =
        there.isPresent()
            && isRunning(vm)
            && isOnlyTiedTo(vm, other, node)
            && isOnlyTiedTo(other, vm, node);
    return Cause.at(
        reason.position(),
        text,
        movable
            ? Remedy.of(Fix.hactl("migrate", vm, "--to", node).after("to move both, run"))
            : Remedy.hactl("explain", other));
  }

  /** Whether nothing but its partner keeps the VM off the node. */
  private boolean isOnlyTiedTo(ResourceId vm, ResourceId partner, NodeName node) {
    return known.decisions(vm.value()).stream()
        .flatMap(decision -> PlanFacts.contributions(decision, node))
        .filter(reason -> PlanFacts.score(reason).isMinusInfinite())
        .allMatch(
            reason -> ConstraintPartners.other(reason.meaning()).equals(Optional.of(partner)));
  }

  /** Why the placement did not choose a node that is possible. */
  Optional<Cause> notChosen(Decision vm, NodeName node) {
    return PlanFacts.contributions(vm, node)
        .filter(reason -> reason.rule().equals(Decision.VM_PLACEMENT))
        .findFirst()
        .map(reason ->
            isRunning(vm.base())
                ? Cause.of(reason.text(), Remedy.hactl("migrate", vm.base(), "--to", node))
                : Cause.of(reason.text()));
  }

  /** A violated rule or capacity that no migration can repair now. */
  Optional<Cause> misplaced(Decision vm) {
    return known.plan.problems().stream()
        .flatMap(problem ->
            problem.kind() instanceof VmMisplaced misplaced
                    && misplaced.resource().equals(vm.resource())
                ? Stream.of(misplaced)
                : Stream.empty())
        .findFirst()
        .map(misplaced ->
            Cause.of(
                "it cannot leave " + misplaced.node() + ", although " + misplaced.cause(),
                Remedy.wait(misplaced.message().next())));
  }

  private Optional<NodeName> destination(ResourceId vm) {
    return known.decisions(vm.value()).stream().findFirst().flatMap(PlanFacts::destination);
  }

  private boolean isRunning(ResourceId vm) {
    return known.decisions(vm.value()).stream().anyMatch(one -> !one.activeOn().isEmpty());
  }

  private int priority(ResourceId vm) {
    return known
        .inForce(vm, OptionNames.Resource.PRIORITY)
        .map(text -> Score.parse(text).value())
        .orElse(0);
  }
}
