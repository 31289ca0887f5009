package ha.daemon.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BlackBoxTest {
  private static final Incarnation INCARNATION = new Incarnation(7);

  @TempDir private Path directory;
  private Instant wall = Instant.parse("2026-01-01T00:00:00Z");

  private BlackBox open(String boot) throws IOException {
    InstantSource clock = () -> wall;
    return BlackBox.open(directory, INCARNATION, clock, boot, Duration.ofMinutes(1));
  }

  private FormerEnd reopened(String boot) throws IOException {
    try (BlackBox box = open(boot)) {
      return box.lastExit().orElseThrow();
    }
  }

  @Test
  void theFirstDaemonFindsNothing() throws IOException {
    try (BlackBox box = open("boot-1")) {
      assertThat(box.lastExit()).isEmpty();
    }
    assertThat(Files.getPosixFilePermissions(directory.resolve("black-box")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void reportsHowThePreviousDaemonEnded() throws IOException {
    Instant last = wall.plusSeconds(60);
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      box.note(Note.Kind.WATCHDOG_STARVED, "may not act");
      wall = last;
      box.recordAlive(new Incarnation(8));
    }
    wall = wall.plusSeconds(120);

    FormerEnd end = reopened("boot-2");

    assertThat(end.sameBoot()).isFalse();
    assertThat(end.lastSign()).isEqualTo(last);
    assertThat(end.life()).isEqualTo(new Incarnation(8));
    assertThat(end.newest(Note.Kind.WATCHDOG_STARVED).orElseThrow().text())
        .isEqualTo("may not act");
    assertThat(FormerEnd.read(end.write())).isEqualTo(Optional.of(end));
  }

  private void endAfter(Optional<String> unproven, Consumer<BlackBox> then) throws IOException {
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      box.powerOffBegins(new NodeName("bob"), "bob-bmc", unproven);
      then.accept(box);
    }
  }

  @Test
  void aPowerLossDuringAPowerOffIsReportedInAFormThatOlderDaemonsCanRead() throws IOException {
    endAfter(Optional.of("key"), _ -> {});

    FormerEnd end = reopened("boot-2");

    assertThat(end.fatalOrder().flatMap(Note::order).map(Note.Order::level)).contains("key");
    assertThat(end.notes()).extracting(Note::kind).containsExactly(Note.Kind.BEGAN);
    assertThat(FormerEnd.read(end.write())).contains(end);
    assertThat(reopened("boot-1").fatalOrder()).as("only the daemon died").isEmpty();
  }

  @Test
  void aDeviceIsNotBlamedIfItIsProvenOrTheEndHasAnotherCause() throws IOException {
    endAfter(Optional.empty(), _ -> {});
    assertThat(reopened("boot-2").fatalOrder()).isEmpty();

    List<Consumer<BlackBox>> others =
        List.of(
            box -> box.powerOffEnded("bob-bmc"),
            box -> box.note(Note.Kind.WATCHDOG_STARVED, "may not act"),
            box -> {
              wall = wall.plusSeconds(40);
              box.recordAlive(INCARNATION);
            });
    for (Consumer<BlackBox> then : others) {
      endAfter(Optional.of("key"), then);
      assertThat(reopened("boot-2").fatalOrder()).isEmpty();
    }
  }

  @Test
  void aDaemonThatNeverRanIsNotRemembered() throws IOException {
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      box.note(Note.Kind.ENDED, "asked to");
    }
    open("boot-1").close();

    assertThat(reopened("boot-1").newest(Note.Kind.ENDED)).isPresent();
  }

  @Test
  void omitsNotesOfEarlierDaemonRuns() throws IOException {
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      box.note(Note.Kind.ENDED, "asked to");
    }
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
    }

    FormerEnd end = reopened("boot-1");

    assertThat(end.newest(Note.Kind.ENDED)).isEmpty();
    assertThat(end.sameBoot()).isTrue();
  }

  @Test
  void heartbeatsDoNotOverwriteNotes() throws IOException {
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      box.note(Note.Kind.FENCE_ORDERED, "stop of web failed");
      for (int i = 0; i < 150; i++) {
        wall = wall.plusSeconds(5);
        box.recordAlive(INCARNATION);
      }
    }

    FormerEnd end = reopened("boot-2");

    assertThat(end.newest(Note.Kind.FENCE_ORDERED)).isPresent();
    assertThat(end.lastSign()).isEqualTo(wall);
  }

  @Test
  void longLinesAreCutAndTheFileNeverGrows() throws IOException {
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      for (int i = 0; i < 100; i++) {
        box.note(Note.Kind.ALONE, "ä\"\\".repeat(400));
      }
    }

    assertThat(Files.size(directory.resolve("black-box"))).isEqualTo(64 * 512);
    assertThat(reopened("boot-1").newest(Note.Kind.ALONE).orElseThrow().text())
        .startsWith("ä\"")
        .endsWith("…");
  }

  @Test
  void tornSectorLosesOnlyItsOwnLine() throws IOException {
    try (BlackBox box = open("boot-1")) {
      box.recordAlive(INCARNATION);
      box.note(Note.Kind.ALONE, "first");
      box.note(Note.Kind.MEMBER, "second");
    }
    Path file = directory.resolve("black-box");
    // Lines are numbered from 1: the start, a heartbeat, and then these two.
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(100), (2 + 4) * 512 + 20);
    }

    FormerEnd end = reopened("boot-1");

    assertThat(end.newest(Note.Kind.MEMBER)).isEmpty();
    assertThat(end.newest(Note.Kind.ALONE)).isPresent();
  }
}
