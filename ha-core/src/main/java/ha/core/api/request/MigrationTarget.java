package ha.core.api.request;

import ha.api.Order;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.PreviewedPlan;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.message.Fix;
import ha.model.plan.Answer;
import ha.model.plan.Decision;
import ha.model.plan.Meaning;
import ha.model.plan.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that the VMs of a move request can reach another node. */
record MigrationTarget(Definitions definitions, PreviewedPlan planned, boolean settled) {
  void require(Order.MigrateOrder move) throws Refusal {
    IndexedDefinitions indexed = new IndexedDefinitions(definitions);
    for (ResourceDefinition.Primitive part : indexed.primitivesOf(move.resource())) {
      Optional<Decision> vm =
          (part.agent().has(AgentTrait.VIRTUAL_MACHINE)
                  ? Optional.of(part.id())
                  : indexed.vmOf(part.id()))
              .flatMap(planned::decision)
              .filter(decision -> decision.from().isPresent());
      if (vm.isPresent() && !arrives(vm.get(), move.to()) && !waits(vm.get(), move.to())) {
        throw refusal(vm.get(), move.to());
      }
    }
  }

  private static boolean arrives(Decision vm, Optional<NodeName> target) {
    return target.isPresent()
        ? vm.to().equals(target)
        : vm.to().isPresent() && !vm.to().equals(vm.from());
  }

  /**
   * The move can follow after another migration, or once the running actions have made the target's
   * replica usable. A settled cluster would drop it.
   */
  private boolean waits(Decision vm, Optional<NodeName> target) {
    if (vm.awaitsMigration()) {
      return true;
    } else if (settled || vm.kind() != Decision.Kind.STAY || target.isEmpty()) {
      return false;
    }
    Set<ResourceId> replicas =
        planned.plan().placement().stream()
            .filter(one -> one.node().equals(target) && one.role() == Role.UNPROMOTED)
            .map(one -> definitions.whole(one.base()))
            .collect(Collectors.toSet());
    List<Reason> bans =
        vm.nodes().stream()
            .filter(verdict -> verdict.node().equals(target.get()))
            .flatMap(verdict -> verdict.contributions().stream())
            .filter(reason -> reason.score().filter(Score::isMinusInfinite).isPresent())
            .toList();
    return !bans.isEmpty() && bans.stream().allMatch(ban -> needs(ban, replicas));
  }

  private boolean needs(Reason ban, Set<ResourceId> volumes) {
    return switch (ban.meaning()) {
      case Meaning.Together with -> volumes.contains(definitions.whole(with.other()));
      case Meaning.Awaits first -> volumes.contains(definitions.whole(first.other()));
      case Meaning _ -> false;
    };
  }

  private Refusal refusal(Decision vm, Optional<NodeName> target) {
    Answer answer = planned.explanation(vm.resource());
    List<String> texts = new ArrayList<>();
    List<Answer.Cause> causes = new ArrayList<>();
    for (Answer.Place place : answer.places()) {
      NodeName node = new NodeName(place.name());
      if (target.map(node::equals).orElse(!vm.activeOn().contains(node))
          && !place.causes().isEmpty()) {
        causes.add(place.causes().getFirst());
        texts.add((target.isPresent() ? "" : node + ": ") + causes.getLast().text());
      }
    }
    if (texts.isEmpty()) {
      causes.addAll(answer.causes());
      texts.add(causes.isEmpty() ? "no other node can run it" : causes.getFirst().text());
    }
    List<Fix> fixes = new ArrayList<>(PreviewedPlan.fixes(causes));
    fixes.removeIf(fix -> fix.isHactl("migrate", vm.resource().value()));
    fixes.add(Fix.hactl("explain", vm.resource()));
    return new Refusal(
        RequestError.MOVE_TARGET_UNAVAILABLE,
        "cannot move %s%s: %s; nothing was changed"
            .formatted(
                vm.resource(),
                target.map(node -> " to " + node).orElse(""),
                String.join("; ", texts)),
        fixes.stream().distinct().toArray(Fix[]::new));
  }
}
