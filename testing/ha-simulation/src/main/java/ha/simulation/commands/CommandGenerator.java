package ha.simulation.commands;

import ha.simulation.commands.Fact.FactKind;
import ha.simulation.commands.OwnerCommand.CommandKind;
import ha.simulation.time.Dice;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses commands that mostly fit the cluster. It has few names, so they are soon reused. */
final class CommandGenerator {
  private static final List<String> NAMES = List.of("web", "db", "ha");
  private static final List<String> DISKS = List.of("data", "logs");
  private static final List<CommandKind> CREATIONS =
      List.of(
          CommandKind.CREATE,
          CommandKind.IMPORT,
          CommandKind.CREATE_ON_VOLUME,
          CommandKind.RESTORE);

  /** Each kind once, and some more often. */
  private static final List<CommandKind> KINDS =
      Stream.of(
              List.of(CommandKind.values()),
              Collections.nCopies(4, CommandKind.BACK_UP),
              Collections.nCopies(3, CommandKind.RENAME),
              Collections.nCopies(2, CommandKind.REMOVE),
              List.of(CommandKind.ADD_DISK, CommandKind.REMOVE_DISK, CommandKind.SNAPSHOT),
              List.of(CommandKind.ROLL_BACK, CommandKind.RESTORE, CommandKind.RESTORE_IN_PLACE))
          .flatMap(List::stream)
          .toList();

  private final Dice dice;
  private final double spareShare;
  private int tokens;

  CommandGenerator(long seed) {
    dice = new Dice(seed);
    spareShare = dice.pick(List.of(0.0, 0.15, 0.3));
  }

  /** Usually one command. A rename comes with the stop and the start that it needs. */
  List<OwnerCommand> next(Function<Boolean, Facts> clusters) {
    boolean onSpare = dice.chance(spareShare);
    Facts facts = clusters.apply(onSpare);
    // Some commands are tried although they should be refused.
    OwnerCommand command = random(onSpare, facts);
    for (boolean any = dice.chance(0.05); !any && !fits(command, facts); ) {
      command = random(onSpare, facts);
    }
    return command.kind() == CommandKind.RENAME
        ? List.of(
            plain(onSpare, CommandKind.STOP, command.name()),
            command,
            plain(onSpare, CommandKind.START, command.other()))
        : List.of(command);
  }

  private static OwnerCommand plain(boolean onSpare, CommandKind kind, String vm) {
    return new OwnerCommand(onSpare, kind, vm, "", false, Optional.empty(), Optional.empty());
  }

  private OwnerCommand random(boolean onSpare, Facts facts) {
    CommandKind kind = dice.pick(facts.all(FactKind.NAME).isEmpty() ? CREATIONS : KINDS);
    String vm = dice.pick(NAMES);
    String volume = facts.volumes().isEmpty() ? "web-disk" : dice.pick(facts.volumes());
    String other =
        switch (kind) {
          case CREATE_ON_VOLUME -> volume;
          case CLONE, RENAME, RESTORE -> dice.pick(NAMES);
          case RESTORE_IN_PLACE -> dice.chance(0.8) ? vm : dice.pick(NAMES);
          case ADD_DISK, REMOVE_DISK -> dice.pick(DISKS);
          case GROW_DISK -> dice.pick(List.of("root", DISKS.getFirst()));
          case SNAPSHOT, REMOVE_SNAPSHOT, ROLL_BACK -> dice.pick(OwnerCommand.SNAPSHOTS);
          case REPLACE_DISK -> dice.pick(List.of(CommandCluster.ALICE, CommandCluster.BOB)).value();
          case CREATE_TOKEN -> "user" + ++tokens;
          case CommandKind _ -> "";
        };
    boolean indexed =
        kind == CommandKind.REMOVE_BACKUP
            || kind == CommandKind.APPLY_OLDER_FILE
            || dice.chance(0.3);
    // Most steps of a short job come within its first programs.
    OwnerCommand.PowerLoss loss =
        new OwnerCommand.PowerLoss(
            dice.pick(List.of(CommandCluster.ALICE, CommandCluster.BOB)),
            dice.below(dice.pick(List.of(10, 60, 300))));
    return new OwnerCommand(
        onSpare,
        kind,
        kind == CommandKind.REMOVE_VOLUME || kind == CommandKind.REPLACE_DISK ? volume : vm,
        other,
        dice.chance(0.35),
        Optional.of(dice.below(12)).filter(_ -> indexed),
        Optional.of(loss).filter(_ -> dice.chance(0.15)));
  }

  private static boolean fits(OwnerCommand command, Facts facts) {
    String volume = facts.volumeOf(command.name()).orElse("");
    boolean exists = !volume.isEmpty();
    boolean hasBackups = !facts.all(FactKind.BACKUP).isEmpty();
    String other = command.other();
    return switch (command.kind()) {
      case CREATE, IMPORT -> !exists;
      case CREATE_ON_VOLUME ->
          !exists && facts.volumes().contains(other) && facts.nameOf(other).isEmpty();
      case CLONE, RENAME -> exists && facts.volumeOf(other).isEmpty();
      case REMOVE_VOLUME -> facts.nameOf(command.name()).isEmpty();
      case REPLACE_DISK -> facts.volumes().contains(command.name());
      case REMOVE_DISK -> facts.has(volume, FactKind.CONTENT, other);
      case REMOVE_SNAPSHOT, ROLL_BACK -> facts.has(volume, FactKind.SNAPSHOT, other);
      case RESTORE -> hasBackups && facts.volumeOf(other).isEmpty();
      case RESTORE_IN_PLACE -> hasBackups && facts.volumeOf(other).isPresent();
      case PRUNE, REMOVE_BACKUP, TEST_RESTORE -> hasBackups;
      case CommandKind _ -> exists;
    };
  }
}
