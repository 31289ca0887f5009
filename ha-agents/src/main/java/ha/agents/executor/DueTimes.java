package ha.agents.executor;

import ha.model.MonoTime;
import ha.model.ResourceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The time of each resource's next timer event. */
final class DueTimes {
  private final Map<ResourceId, Due> byResource = new HashMap<>();
  private final TreeSet<Due> inOrder =
      new TreeSet<>(Comparator.comparing(Due::moment).thenComparing(Due::resource));

  private record Due(MonoTime moment, ResourceId resource) {}

  /** Replaces the resource's due time; empty removes it. */
  void set(ResourceId resource, Optional<MonoTime> moment) {
    Optional.ofNullable(byResource.remove(resource)).ifPresent(inOrder::remove);
    if (moment.isPresent()) {
      Due due = new Due(moment.get(), resource);
      byResource.put(resource, due);
      inOrder.add(due);
    }
  }

  /** The resources that are due. */
  List<ResourceId> due(MonoTime now) {
    return inOrder.stream().takeWhile(due -> !now.before(due.moment())).map(Due::resource).toList();
  }

  Optional<MonoTime> soonest() {
    return inOrder.isEmpty() ? Optional.empty() : Optional.of(inOrder.first().moment());
  }
}
