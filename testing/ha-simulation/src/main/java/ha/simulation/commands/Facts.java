package ha.simulation.commands;

import ha.simulation.commands.Fact.FactKind;
import ha.simulation.commands.Fact.SavedDisk;
import ha.simulation.commands.Fact.SavedDisks;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state of a cluster and its repository, either as it was observed or as it must be. */
final class Facts {
  private final SortedMap<Fact, Object> values = new TreeMap<>(Fact.ORDER);

  Facts copy() {
    Facts copy = new Facts();
    copy.values.putAll(values);
    return copy;
  }

  void put(String volume, FactKind kind, String item, Object value) {
    values.put(new Fact(volume, kind, item), value);
  }

  void remove(String volume, FactKind kind, String item) {
    values.remove(new Fact(volume, kind, item));
  }

  void removeIf(Predicate<Fact> condition) {
    values.keySet().removeIf(condition);
  }

  Optional<Object> get(Fact fact) {
    return Optional.ofNullable(values.get(fact));
  }

  boolean has(String volume, FactKind kind, String item) {
    return values.containsKey(new Fact(volume, kind, item));
  }

  List<Fact> all(FactKind kind) {
    return values.keySet().stream().filter(fact -> fact.kind() == kind).toList();
  }

  List<String> items(String volume, FactKind kind) {
    return all(kind).stream().filter(fact -> fact.volume().equals(volume)).map(Fact::item).toList();
  }

  /** The facts whose values differ, or that only one side has. */
  List<Fact> differences(Facts other) {
    return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
        .distinct()
        .filter(fact -> !get(fact).equals(other.get(fact)))
        .toList();
  }

  /** Takes the facts of this kind from {@code other}. */
  void adopt(Facts other, FactKind kind) {
    removeIf(fact -> fact.kind() == kind);
    other.all(kind).forEach(fact -> values.put(fact, other.get(fact).orElseThrow()));
  }

  /** Includes those of removed VMs. */
  List<String> volumes() {
    return all(FactKind.CONTENT).stream().map(Fact::volume).distinct().toList();
  }

  Optional<String> nameOf(String volume) {
    return get(new Fact(volume, FactKind.NAME, "")).map(String.class::cast);
  }

  Optional<String> volumeOf(String vm) {
    return volumes().stream().filter(volume -> nameOf(volume).equals(Optional.of(vm))).findFirst();
  }

  SavedDisk disk(String volume, String disk) {
    Function<FactKind, Object> value = kind -> get(new Fact(volume, kind, disk)).orElseThrow();
    return new SavedDisk(
        (Boolean) value.apply(FactKind.ATTACHED),
        (Long) value.apply(FactKind.SIZE),
        (DiskStamps) value.apply(FactKind.CONTENT));
  }

  void put(String volume, String name, SavedDisk disk) {
    put(volume, FactKind.ATTACHED, name, disk.attached());
    put(volume, FactKind.SIZE, name, disk.bytes());
    put(volume, FactKind.CONTENT, name, disk.content());
  }

  SavedDisks disks(String volume) {
    SortedMap<String, SavedDisk> disks = new TreeMap<>();
    items(volume, FactKind.CONTENT).forEach(name -> disks.put(name, disk(volume, name)));
    return new SavedDisks(disks);
  }

  /** For a snapshot or a backup. */
  SortedMap<String, SavedDisk> saved(String volume, FactKind kind, String item) {
    return ((SavedDisks) get(new Fact(volume, kind, item)).orElseThrow()).disks();
  }
}
