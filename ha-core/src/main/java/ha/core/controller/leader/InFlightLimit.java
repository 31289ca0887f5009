package ha.core.controller.leader;

import ha.core.controller.plan.PreparedPlan;
import ha.model.NodeName;
import java.util.SortedMap;

/** Tracks which members can accept another operation. Computed once per step. */
final class InFlightLimit {
  private final PreparedPlan plan;
  private final SortedMap<NodeName, MemberState> members;

  /** Indexed by {@link PreparedPlan#place}. */
  private final boolean[] full;

  InFlightLimit(PreparedPlan plan, SortedMap<NodeName, MemberState> members) {
    this.plan = plan;
    this.members = members;
    this.full = new boolean[2 * plan.nodes().size()];
    for (int place = 0; place < full.length; place++) {
      look(place);
    }
  }

  private void look(int place) {
    MemberState member = members.get(plan.nodes().get(place / 2));
    full[place] = member != null && !member.hasRoomFor(place % 2 == 1);
  }

  /** Whether the action can be dispatched now. Only operations are limited. */
  boolean allows(int action) {
    int place = plan.place(action);
    return place < 0 || !full[place];
  }

  /** Call this after dispatching the action. */
  void dispatched(int action) {
    if (plan.place(action) >= 0) {
      look(plan.place(action));
    }
  }
}
