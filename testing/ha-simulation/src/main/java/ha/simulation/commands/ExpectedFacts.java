package ha.simulation.commands;

import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.simulation.commands.Fact.FactKind;
import ha.simulation.commands.Fact.SavedDisk;
import ha.simulation.commands.OwnerCommand.CommandKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes the result of a command as the manual describes it. It uses none of the product's code.
 */
final class ExpectedFacts {
  private static final SavedDisk BLANK =
      new SavedDisk(true, DiskStamps.DISK_BYTES, DiskStamps.BLANK);

  private final OwnerCommand command;
  private final Facts before;
  private final Facts observed;
  private final Facts next;
  private final Definitions file;

  /** The volume of the VM that the command names; empty if there is none. */
  private final String volume;

  /**
   * {@code observed} supplies only what the product may choose: the name of a new volume, the ID of
   * a new backup, and the settings in an applied {@code file}.
   */
  ExpectedFacts(
      OwnerCommand command, Facts before, Facts observed, Definitions file, String volume) {
    this.file = file;
    this.command = command;
    this.before = before;
    this.observed = observed;
    next = before.copy();
    this.volume = volume;
  }

  /**
   * @param backups those that the command restores or deletes
   * @param fromDevices whether they are backups of DRBD devices
   */
  Facts result(List<String> backups, boolean fromDevices) {
    String other = command.other();
    switch (command.kind()) {
      case CREATE -> create(command.name(), Map.of("root", BLANK));
      case IMPORT ->
          create(
              command.name(),
              Map.of("root", new SavedDisk(true, BLANK.bytes(), CommandServer.IMAGE_CONTENT)));
      case CREATE_ON_VOLUME -> configure(other, command.name());
      case CLONE -> copy();
      case RENAME -> {
        next.put(volume, FactKind.NAME, "", other);
        next.remove("", FactKind.LISTED, other);
      }
      case REMOVE -> remove();
      case REMOVE_VOLUME -> next.removeIf(fact -> fact.volume().equals(command.name()));
      case ADD_DISK -> addDisk();
      case REMOVE_DISK -> removeDisk();
      case GROW_DISK -> {
        addDisk();
        next.put(volume, FactKind.SIZE, other, 2 * BLANK.bytes());
      }
      case SNAPSHOT -> next.put(volume, FactKind.SNAPSHOT, other, before.disks(volume));
      case REMOVE_SNAPSHOT -> next.remove(volume, FactKind.SNAPSHOT, other);
      case ROLL_BACK -> overwrite(volume, before.saved(volume, FactKind.SNAPSHOT, other));
      case BACK_UP ->
          next.put(
              "",
              FactKind.BACKUP,
              fresh(facts -> facts.items("", FactKind.BACKUP)),
              before.disks(volume));
      case PRUNE, REMOVE_BACKUP -> backups.forEach(id -> next.remove("", FactKind.BACKUP, id));
      case RESTORE -> restore(before.saved("", FactKind.BACKUP, backups.getFirst()), fromDevices);
      case RESTORE_IN_PLACE ->
          overwrite(
              before.volumeOf(other).orElseThrow(),
              before.saved("", FactKind.BACKUP, backups.getFirst()));
      case EXCLUDE -> next.put(volume, FactKind.EXCLUDED, "", true);
      case APPLY_OLDER_FILE -> applyFile();
      case START, STOP, REPLACE_DISK, TEST_RESTORE, CREATE_TOKEN -> {}
    }
    return next;
  }

  private String fresh(Function<Facts, List<String>> names) {
    return names.apply(observed).stream()
        .filter(name -> !names.apply(before).contains(name))
        .findFirst()
        .orElse("(new)");
  }

  private void create(String name, Map<String, SavedDisk> disks) {
    String created = fresh(Facts::volumes);
    disks.forEach((disk, saved) -> next.put(created, disk, saved));
    configure(created, name);
  }

  /** An entry that a file has left for the name applies to a new VM. */
  private void configure(String target, String name) {
    next.put(target, FactKind.NAME, "", name);
    if (before.has("", FactKind.LISTED, name)) {
      next.remove("", FactKind.LISTED, name);
      next.put(target, FactKind.EXCLUDED, "", true);
    }
  }

  /** A file gets all that the guest saw of a device, which here is almost one more LVM extent. */
  private void restore(Map<String, SavedDisk> saved, boolean fromDevices) {
    long more = command.option() && fromDevices ? 4 << 20 : 0;
    Map<String, SavedDisk> disks = new TreeMap<>(saved);
    disks.replaceAll(
        (_, disk) -> new SavedDisk(disk.attached(), disk.bytes() + more, disk.content()));
    create(command.other(), disks);
  }

  private void copy() {
    Map<String, SavedDisk> disks =
        new TreeMap<>(
            command.option()
                ? before.saved(volume, FactKind.SNAPSHOT, OwnerCommand.SNAPSHOTS.getFirst())
                : before.disks(volume).disks());
    disks.values().removeIf(disk -> !disk.attached());
    create(command.other(), disks);
  }

  private void remove() {
    next.remove(volume, FactKind.NAME, "");
    next.remove(volume, FactKind.EXCLUDED, "");
    next.removeIf(fact -> command.option() && fact.volume().equals(volume));
  }

  private void addDisk() {
    if (before.has(volume, FactKind.CONTENT, command.other())) {
      next.put(volume, FactKind.ATTACHED, command.other(), true);
    } else {
      next.put(volume, command.other(), BLANK);
    }
  }

  private void removeDisk() {
    next.put(volume, FactKind.ATTACHED, command.other(), false);
    next.removeIf(fact ->
        command.option() && fact.volume().equals(volume) && fact.item().equals(command.other()));
  }

  /** Unlike a rollback, a restore also overwrites a disk that was detached, if it still is. */
  private void overwrite(String target, Map<String, SavedDisk> saved) {
    before
        .disks(target)
        .disks()
        .forEach((name, now) -> {
          SavedDisk then = saved.get(name);
          boolean restores = command.kind() == CommandKind.RESTORE_IN_PLACE;
          if (then != null && (then.attached() || (restores && !now.attached()))) {
            next.put(target, FactKind.CONTENT, name, then.content());
          }
          if (!command.option()) {
            next.put(target, FactKind.ATTACHED, name, then != null && then.attached());
          }
        });
  }

  /** A file can add disks, but changes no data. */
  private void applyFile() {
    Stream.of(FactKind.NAME, FactKind.ATTACHED, FactKind.SIZE, FactKind.EXCLUDED, FactKind.LISTED)
        .forEach(kind -> next.adopt(observed, kind));
    observed.all(FactKind.CONTENT).stream()
        .filter(disk -> before.get(disk).isEmpty())
        .forEach(
            disk -> next.put(disk.volume(), FactKind.CONTENT, disk.item(), firstContent(disk)));
  }

  private DiskStamps firstContent(Fact disk) {
    return observed
        .nameOf(disk.volume())
        .map(vm -> file.vms().get(new ResourceId(vm)))
        .flatMap(spec -> spec.image(disk.item()))
        .map(_ -> CommandServer.IMAGE_CONTENT)
        .orElse(DiskStamps.BLANK);
  }
}
