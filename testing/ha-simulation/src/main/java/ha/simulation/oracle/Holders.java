package ha.simulation.oracle;

import ha.simulation.world.Machine;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks where a resource may be active, as far as other nodes can know. That lasts from the
 * beginning of its start until it stops, a probe finds it stopped, or its host is confirmed off.
 */
final class Holders {
  private final TreeMap<String, SortedSet<Integer>> places = new TreeMap<>();

  void add(String what, Machine machine) {
    places.computeIfAbsent(what, w -> new TreeSet<>()).add(machine.index());
  }

  void remove(String what, Machine machine) {
    SortedSet<Integer> at = places.get(what);
    if (at != null) {
      at.remove(machine.index());
    }
  }

  void removeAll(Machine machine) {
    places.values().forEach(at -> at.remove(machine.index()));
  }

  void removeAllBut(Set<String> kept, Machine machine) {
    places.forEach((what, at) -> {
      if (!kept.contains(what)) {
        at.remove(machine.index());
      }
    });
  }

  /** Whether it may be active on another machine, other than the source of a migration. */
  boolean isElsewhere(String what, Machine machine, Optional<Machine> source) {
    return of(what).stream()
        .anyMatch(
            index -> index != machine.index() && source.filter(s -> s.index() == index).isEmpty());
  }

  SortedSet<Integer> of(String what) {
    return places.getOrDefault(what, new TreeSet<>());
  }
}
