package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.LossPolicy;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.plan.Meaning.TicketMissing;
import ha.model.plan.Meaning.TicketMissing.Lack;
import ha.model.plan.Reason;
import ha.model.snapshot.TicketState;
import ha.policy.facts.LostTickets;
import ha.policy.facts.Resource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Phase: bans resources or their promotion if this site does not have the required ticket. */
public final class Tickets {
  private final Placements places;
  private final Constraint.Ticket constraint;
  private final boolean granted;
  private final boolean standby;
  private final LossPolicy policy;

  private Tickets(Placements places, Constraint.Ticket constraint) {
    this.places = places;
    this.constraint = constraint;
    this.policy = LostTickets.policy(places.facts, constraint);
    @Nullable TicketState state = places.facts.snapshot.tickets().get(constraint.ticket());
    this.granted = state != null && state.granted();
    this.standby = state != null && state.standby();
  }

  public static void apply(Placements places) {
    for (Constraint constraint : places.facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Ticket ticket) {
        new Tickets(places, ticket).apply();
      }
    }
  }

  private void apply() {
    if (granted && !standby) {
      return;
    }
    for (ResourceSet set : constraint.resources()) {
      boolean promotedOnly = set.role().equals(Optional.of(Role.PROMOTED));
      for (Resource r : places.facts.expand(set.members())) {
        r.primitives().forEach(part -> each(part, set, promotedOnly));
        if (promotedOnly) {
          places.of(r).neverPromoted = Optional.of(reason(Lack.NOT_HELD));
        }
      }
    }
  }

  private void each(Resource r, ResourceSet set, boolean promotedOnly) {
    if (granted || r.active.isEmpty()) {
      if (!promotedOnly || policy == LossPolicy.STOP) {
        ban(r, granted ? Lack.STANDBY : Lack.NOT_HELD);
      }
      return;
    }
    boolean stops =
        switch (policy) {
          case STOP -> true;
          case DEMOTE -> !promotedOnly;
          case FENCE -> LostTickets.concerns(set, r);
          case FREEZE -> false;
        };
    if (stops) {
      ban(r, Lack.LOST);
    }
  }

  private void ban(Resource r, Lack why) {
    places.scores(r).forbidAll(reason(why));
  }

  private Reason reason(Lack why) {
    return Reason.of("ticket", new TicketMissing(constraint.ticket(), why))
        .by(constraint.id(), constraint.position())
        .scoring(Score.MINUS_INFINITY);
  }
}
