package ha.simulation.commands;

import ha.api.job.PlannedChange;
import ha.api.job.PlannedChange.PlannedChangeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks that a command changes exactly what its preview names.
 *
 * @param volumeNames by ID, before the command
 */
record PreviewOracle(Facts before, Facts after, Map<String, String> volumeNames) {
  private record Change(PlannedChangeKind kind, String volume, String item) {}

  /**
   * A job that has not finished may have made only some of its changes.
   *
   * @param stopped the volumes whose guests were shut down
   */
  void check(OwnerCommand command, List<PlannedChange> preview, Set<String> stopped, boolean done) {
    List<Change> named = new ArrayList<>();
    preview.stream()
        .filter(change -> change.kind() != PlannedChangeKind.EXPIRE_BACKUPS)
        .forEach(change -> named.add(change(change)));
    List<Change> made = new ArrayList<>();
    stopped.forEach(volume -> made.add(new Change(PlannedChangeKind.STOP_VM, volume, "")));
    before.differences(after).forEach(fact -> addChanges(fact, command, made));
    for (Change change : made) {
      if (!named.contains(change)) {
        throw new BrokenRule("preview", "the preview " + named + " omits " + change);
      }
    }
    for (Change change : named) {
      if (done && !made.contains(change) && !isInvisible(change, command)) {
        throw new BrokenRule("preview", "the command has not made the change " + change);
      }
    }
  }

  /** A disk may have had the same data, and a guest may have lost power before its shutdown. */
  private static boolean isInvisible(Change change, OwnerCommand command) {
    return change.kind() == PlannedChangeKind.OVERWRITE_DISK
        || (change.kind() == PlannedChangeKind.STOP_VM && command.powerLoss().isPresent());
  }

  private Change change(PlannedChange planned) {
    if (planned.kind() == PlannedChangeKind.CREATE_BACKUP
        || planned.kind() == PlannedChangeKind.DELETE_BACKUP) {
      return new Change(planned.kind(), "", planned.item());
    }
    String volume =
        volumeNames.getOrDefault(planned.id(), after.volumeOf(planned.name()).orElse("(new)"));
    List<String> names =
        Stream.concat(before.nameOf(volume).stream(), after.nameOf(volume).stream()).toList();
    if (!names.isEmpty() && !names.contains(planned.name())) {
      throw new BrokenRule("preview", "'" + planned.text() + "' concerns the VM " + names);
    }
    return new Change(planned.kind(), volume, planned.item());
  }

  private void addChanges(Fact fact, OwnerCommand command, List<Change> made) {
    Consumer<PlannedChangeKind> add =
        kind -> made.add(new Change(kind, fact.volume(), fact.item()));
    boolean isNew = before.get(fact).isEmpty();
    boolean isGone = after.get(fact).isEmpty();
    boolean stays = !isNew && !isGone;
    switch (fact.kind()) {
      case NAME -> {
        if (stays && command.kind() == OwnerCommand.CommandKind.RENAME) {
          made.add(new Change(PlannedChangeKind.RENAME_VM, fact.volume(), command.other()));
          return;
        }
        Optional.of(PlannedChangeKind.REMOVE_VM).filter(_ -> !isNew).ifPresent(add);
        Optional.of(PlannedChangeKind.CREATE_VM).filter(_ -> !isGone).ifPresent(add);
      }
      case CONTENT ->
          add.accept(
              stays
                  ? PlannedChangeKind.OVERWRITE_DISK
                  : isNew ? PlannedChangeKind.CREATE_DISK : PlannedChangeKind.DELETE_DISK);
      case ATTACHED -> {
        if (!isNew && after.nameOf(fact.volume()).isPresent()) {
          boolean wasAttached = before.disk(fact.volume(), fact.item()).attached();
          Optional.of(wasAttached ? PlannedChangeKind.DETACH_DISK : PlannedChangeKind.ATTACH_DISK)
              .filter(_ -> wasAttached || stays)
              .ifPresent(add);
        }
      }
      case SIZE -> Optional.of(PlannedChangeKind.GROW_DISK).filter(_ -> stays).ifPresent(add);
      case SNAPSHOT ->
          add.accept(isNew ? PlannedChangeKind.CREATE_SNAPSHOT : PlannedChangeKind.DELETE_SNAPSHOT);
      case BACKUP ->
          made.add(
              isNew
                  ? new Change(PlannedChangeKind.CREATE_BACKUP, "", "")
                  : new Change(PlannedChangeKind.DELETE_BACKUP, "", fact.item()));
      case EXCLUDED, LISTED, FENCING, LEFTOVER -> {}
    }
  }
}
