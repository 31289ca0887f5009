package ha.policy.facts;

import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.LossPolicy;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.plan.ResourceProblems.ResourceFrozen;
import ha.model.snapshot.TicketState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the fence and freeze loss policies to active resources whose ticket was lost. */
public final class LostTickets {
  private LostTickets() {}

  /** The effective policy: fence becomes stop if fencing is disabled. */
  public static LossPolicy policy(DecisionFacts facts, Constraint.Ticket constraint) {
    return constraint.lossPolicy() == LossPolicy.FENCE && !facts.options.fencing()
        ? LossPolicy.STOP
        : constraint.lossPolicy();
  }

  /** Whether the resource has the role for which the ticket is needed. */
  public static boolean concerns(ResourceSet set, Resource r) {
    Optional<Role> role = set.role().filter(any -> any != Role.STARTED);
    return role.map(needed -> needed == r.role).orElse(true);
  }

  public static void read(DecisionFacts facts) {
    for (Constraint constraint : facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Ticket ticket) {
        @Nullable TicketState state = facts.snapshot.tickets().get(ticket.ticket());
        if (state == null || !state.granted()) {
          ticket.resources().forEach(set -> lost(facts, ticket, set));
        }
      }
    }
  }

  private static void lost(DecisionFacts facts, Constraint.Ticket ticket, ResourceSet set) {
    for (Resource named : facts.expand(set.members())) {
      for (Resource r : named.primitives()) {
        if (!r.active.isEmpty() && concerns(set, r)) {
          lost(facts, ticket, r);
        }
      }
    }
  }

  private static void lost(DecisionFacts facts, Constraint.Ticket ticket, Resource r) {
    switch (policy(facts, ticket)) {
      case STOP, DEMOTE -> {}
      case FENCE ->
          r.active.forEach(node ->
              facts.mustFence(
                  node,
                  "ticket "
                      + ticket.ticket()
                      + " was lost while "
                      + r
                      + " was running on that node"));
      case FREEZE -> {
        r.block("ticket " + ticket.ticket() + " was lost");
        facts.error(r, null, new ResourceFrozen(r.id, ticket.ticket()));
      }
    }
  }
}
