package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.commands.CommandSequence;
import ha.simulation.commands.OwnerCommand;
import ha.simulation.commands.OwnerCommand.CommandKind;
import ha.simulation.oracle.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences of an owner's commands. The scripted ones are the shortest that have shown a fault. */
final class CommandSequenceTest {
  @ParameterizedTest
  @ValueSource(longs = {2, 156, 157})
  void randomSequence(long seed) {
    CommandSequence sequence = new CommandSequence();

    assertThat(sequence.runRandom(seed)).as(() -> String.join("\n", sequence.lines())).isEmpty();
    assertThat(sequence.commands()).hasSizeGreaterThanOrEqualTo(CommandSequence.LENGTH);
  }

  @Test
  void thePreviewOfACopyNamesItsNewDisks() {
    requireDone(
        command(CommandKind.IMPORT, "web", ""),
        command(CommandKind.ADD_DISK, "web", "data"),
        command(CommandKind.CLONE, "web", "db"),
        command(CommandKind.BACK_UP, "web", ""),
        command(CommandKind.RESTORE, "web", "ha"));
  }

  @Test
  void thePreviewOfAFileNamesARemovedVmThatReturns() {
    requireDone(
        command(CommandKind.CREATE, "web", ""),
        command(CommandKind.REMOVE, "web", ""),
        new OwnerCommand(
            false,
            CommandKind.APPLY_OLDER_FILE,
            "web",
            "",
            false,
            Optional.of(1),
            Optional.empty()));
  }

  @Test
  void aRestoredCopyHasTheBackupsOfItsDeletedOriginal() {
    requireDone(
        command(CommandKind.IMPORT, "ha", ""),
        command(CommandKind.BACK_UP, "ha", ""),
        command(CommandKind.RESTORE, "ha", "web"),
        new OwnerCommand(
            false, CommandKind.REMOVE, "ha", "", true, Optional.empty(), Optional.empty()),
        command(CommandKind.RESTORE_IN_PLACE, "web", "web"));
  }

  @Test
  void theRetentionFollowsAVmThatReturnsUnderAnotherName() {
    requireDone(
        command(CommandKind.IMPORT, "web", ""),
        command(CommandKind.BACK_UP, "web", ""),
        command(CommandKind.REMOVE, "web", ""),
        command(CommandKind.CREATE_ON_VOLUME, "db", "web-disk"),
        command(CommandKind.BACK_UP, "db", ""),
        command(CommandKind.BACK_UP, "db", ""),
        command(CommandKind.PRUNE, "db", ""));
  }

  @Test
  void theSnapshotOfARemovedVmCanBeRemoved() {
    requireDone(
        command(CommandKind.IMPORT, "web", ""),
        command(CommandKind.SNAPSHOT, "web", "monday"),
        command(CommandKind.REMOVE, "web", ""),
        command(CommandKind.REMOVE_SNAPSHOT, "web", "monday"));
  }

  @Test
  void aDiskReplacementEndsASeriesOfDifferentialBackups() {
    CommandSequence sequence = new CommandSequence();
    OwnerCommand backUp = command(CommandKind.BACK_UP, "web", "");

    assertThat(
            sequence.run(
                List.of(
                    command(CommandKind.IMPORT, "web", ""),
                    backUp,
                    backUp,
                    command(CommandKind.REPLACE_DISK, "web-disk", "alice"),
                    command(CommandKind.REPLACE_DISK, "web-disk", "bob"),
                    backUp,
                    backUp,
                    backUp,
                    command(CommandKind.PRUNE, "web", ""),
                    command(CommandKind.RESTORE_IN_PLACE, "web", "web"))))
        .as(() -> String.join("\n", sequence.lines()))
        .isEmpty();
    assertThat(sequence.counters().of("replace-disk: done")).isEqualTo(2);
    assertThat(sequence.counters().of("backup method: differential")).isEqualTo(3);
  }

  @Test
  void theShrinkerKeepsOnlyTheCauses() {
    Violation violation = new Violation("S14", "", Duration.ZERO);

    List<Integer> shortest =
        Shrinker.shrink(
            IntStream.range(0, 40).boxed().toList(),
            items -> Optional.of(violation).filter(_ -> items.containsAll(List.of(3, 31))),
            violation,
            200);

    assertThat(shortest).containsExactly(3, 31);
  }

  private static OwnerCommand command(CommandKind kind, String name, String other) {
    return new OwnerCommand(false, kind, name, other, false, Optional.empty(), Optional.empty());
  }

  private static void requireDone(OwnerCommand... commands) {
    CommandSequence sequence = new CommandSequence();

    assertThat(sequence.run(List.of(commands)))
        .as(() -> String.join("\n", sequence.lines()))
        .isEmpty();
    assertThat(sequence.counters().all().keySet())
        .filteredOn(name -> !name.startsWith("backup method"))
        .allMatch(outcome -> outcome.endsWith(": done"));
  }
}
