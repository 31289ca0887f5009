package ha.core.api.request;

import ha.api.Order;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.PreviewedPlan;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.NodeName;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.message.Fix;
import ha.model.plan.Answer;
import ha.model.plan.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the VMs of a move request can reach another node. */
record MigrationTarget(Definitions definitions, PreviewedPlan planned) {
  void require(Order.MigrateOrder move) throws Refusal {
    IndexedDefinitions indexed = new IndexedDefinitions(definitions);
    for (ResourceDefinition.Primitive part : indexed.primitivesOf(move.resource())) {
      Optional<Decision> vm =
          (part.agent().has(AgentTrait.VIRTUAL_MACHINE)
                  ? Optional.of(part.id())
                  : indexed.vmOf(part.id()))
              .flatMap(planned::decision)
              .filter(decision -> decision.from().isPresent());
      if (vm.isPresent() && !arrives(vm.get(), move.to()) && !vm.get().awaitsMigration()) {
        throw refusal(vm.get(), move.to());
      }
    }
  }

  private static boolean arrives(Decision vm, Optional<NodeName> target) {
    return target.isPresent()
        ? vm.to().equals(target)
        : vm.to().isPresent() && !vm.to().equals(vm.from());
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
