package ha.policy.explanation;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Decision;
import ha.model.plan.Meaning;
import ha.model.plan.Reason;
import java.util.List;
import java.util.Optional;

/** Finds the other resource in a colocation or ordering constraint. */
record ConstraintPartners(PlanFacts known) {

  /** The resource on which {@code mine} depends by the reason's constraint. */
  Optional<ResourceId> of(Reason reason, ResourceId mine) {
    Optional<ResourceId> neighbour = inGroup(reason, mine);
    if (neighbour.isPresent()) {
      return neighbour;
    }
    List<ResourceId> others =
        known.constraint(reason.definition()).stream()
            .filter(c -> !(c instanceof Constraint.Location || c instanceof Constraint.Ticket))
            .flatMap(constraint -> constraint.named().stream())
            .flatMap(name -> meant(name).stream())
            .filter(other -> !known.top(other).equals(known.top(mine)))
            .distinct()
            .toList();
    return others.stream()
        .filter(other -> names(reason.meaning(), other))
        .findFirst()
        .or(() -> others.stream().findFirst());
  }

  /** If the group itself is the cause, the other member that the reason names. */
  private Optional<ResourceId> inGroup(Reason reason, ResourceId mine) {
    return known.chain(mine).stream()
        .filter(d -> reason.definition().equals(Optional.of(d.id().value())))
        .filter(ResourceDefinition.Group.class::isInstance)
        .flatMap(d -> ((ResourceDefinition.Group) d).members().stream())
        .map(ResourceDefinition.Primitive::id)
        .filter(id -> !id.equals(mine) && names(reason.meaning(), id))
        .findFirst();
  }

  /** Expands a tag or template to its resources. */
  private List<ResourceId> meant(ResourceId name) {
    List<ResourceId> several = known.definitions.meantBy(name);
    return several.isEmpty() ? List.of(name) : several;
  }

  /** Whether the reason refers to the resource, or to one of its instances or children. */
  private boolean names(Meaning meaning, ResourceId resource) {
    return other(meaning)
        .filter(other ->
            other.equals(resource)
                || known.decisions(resource.value()).stream()
                    .map(Decision::resource)
                    .anyMatch(other::equals))
        .isPresent();
  }

  /** The other resource that a reason refers to. */
  static Optional<ResourceId> other(Meaning meaning) {
    return switch (meaning) {
      case Meaning.Together together -> Optional.of(together.other());
      case Meaning.Awaits awaits -> Optional.of(awaits.other());
      case Meaning.Sentence ignored -> Optional.empty();
      case Meaning.Unavailable ignored -> Optional.empty();
      case Meaning.NoPromotionScore ignored -> Optional.empty();
      case Meaning.TicketMissing ignored -> Optional.empty();
      case Meaning.NothingKnown ignored -> Optional.empty();
      case Meaning.NoQuorum ignored -> Optional.empty();
    };
  }
}
