package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterSituation;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.SituationAnswer;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.message.Code;
import ha.model.message.CodeCatalog;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Verdict;
import ha.model.snapshot.Snapshot;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code hactl explain} without a daemon: {@link Puzzle}s. {@code -Drewrite=true} regenerates their
 * answers.
 */
class ExplainTest {
  private static final int FOLDER_LENGTH = 60;

  @TempDir private Path directory;

  @TestFactory
  Stream<DynamicTest> puzzles() throws IOException {
    return Puzzle.names().stream().map(name -> DynamicTest.dynamicTest(name, () -> solve(name)));
  }

  private void solve(String name) throws IOException {
    // The path has a fixed length, because it affects the line wrapping.
    int rest = FOLDER_LENGTH - directory.toString().length();
    Path folder = Files.createDirectory(directory.resolve(name + "-".repeat(rest - name.length())));
    Puzzle puzzle = new Puzzle(name, folder);
    Run run = run(folder, puzzle.command());
    String answer = run.out().replace(folder + "/", "");

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OK);
    if (GoldenFiles.isRewriting()) {
      puzzle.rewrite(answer);
    } else {
      assertThat(answer).isEqualTo(puzzle.answer());
    }
  }

  /** Runs a command line; names of files that are in the folder are found there. */
  private static Run run(Path folder, String command) {
    List<String> words = new ArrayList<>();
    for (String word : command.replaceFirst("^hactl ", "").split(" ")) {
      Path file = folder.resolve(word);
      words.add(Files.isRegularFile(file) ? file.toString() : word);
    }
    return new Run.How(Path.of("no.sock")).width(160).hactl(words.toArray(String[]::new));
  }

  /** Asks something about a puzzle's cluster. */
  private Run ask(String puzzle, String command) throws IOException {
    var _ = new Puzzle(puzzle, directory);
    return run(directory, command);
  }

  @Test
  void jsonHoldsTheSame() throws IOException {
    Run run = ask("08-standby", "explain web -f cluster.yaml --standby bob --format json");

    Explanation found = Json.read(run.out(), Explanation.class);

    assertThat(found.subject()).isEqualTo("web");
    assertThat(found.answers()).hasSize(1);
    assertThat(found.answers().getFirst().mood()).isEqualTo(Assessment.WRONG);
    assertThat(found.answers().getFirst().places())
        .extracting(Place::verdict)
        .containsExactlyInAnyOrder(Verdict.HERE, Verdict.NO);
    assertThat(found.decisions()).hasSize(1);
  }

  @Test
  void scoresAreShownWhereMoreIsAskedFor() throws IOException {
    assertThat(
            ask("13-stickiness", "explain web -f cluster.yaml --snapshot state.json -o wide").out())
        .contains("Scores of web")
        .containsPattern("\\+200 +stickiness");
  }

  @Test
  void theClusterCanBeAskedAboutAnotherMoment() throws Exception {
    Definitions definitions = new Puzzle("14-rule-date", directory).definitions();
    Snapshot snapshot =
        Json.read(Files.readAllBytes(directory.resolve("state.json")), Snapshot.class);
    Instant noon = Instant.parse("2026-03-04T12:00:00Z");
    try (FakeDaemon daemon = new FakeDaemon(directory.resolve("api.sock"))) {
      daemon.on(
          Endpoints.SITUATION,
          all -> SituationAnswer.of(new ClusterSituation(noon, 7, definitions, snapshot)));

      Run night =
          new Run.How(daemon.socket())
              .width(160)
              .hactl("explain", "web", "--date", "2026-03-04T03:00:00Z");

      assertThat(night.out()).as(night.err()).contains("(hours 0-6): location not-alice-at-night");
    }
  }

  @Test
  void anUnknownNameIsRefusedWithAHint() throws IOException {
    Run run = ask("01-ban", "explain wep -f cluster.yaml");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("no resource or node 'wep'").contains("perhaps web");
    assertThat(run(directory, "explain we%b -f cluster.yaml").code()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void aFileKeepsItsName() throws IOException {
    var _ = new Puzzle("01-ban", directory);
    Path file = Files.move(directory.resolve("cluster.yaml"), directory.resolve("my cluster.yaml"));
    String state = directory.resolve("state.json").toString();

    Run run =
        new Run.How(Path.of("no.sock"))
            .width(300)
            .hactl("explain", "web", "--on", "bob", "-f", file.toString(), "--snapshot", state);

    assertThat(run.out()).as(run.err()).contains("avoids: {bob: never}  " + file + ":7:32\n");
  }

  @Test
  void describesACodeWithoutADaemon() {
    Run text = run(directory, "explain --code resource-blocked");
    Run json = run(directory, "explain --code RESOURCE_BLOCKED --format json");

    assertThat(text.code()).as(text.err()).isEqualTo(ExitCode.OK);
    assertThat(text.out()).startsWith("resource-blocked\n\n  An operation failed");
    assertThat(Json.read(json.out(), CodeCatalog.Entry.class))
        .isEqualTo(CodeCatalog.find(new Code("resource-blocked")).orElseThrow());
  }

  @Test
  void describesACodeThatIsGivenInPlaceOfAName() throws IOException {
    assertThat(ask("01-ban", "explain volume-in-use -f cluster.yaml").out())
        .startsWith("volume-in-use\n");
  }

  @Test
  void unknownCodeListsTheNearest() {
    Run typo = run(directory, "explain --code resource-blokced");

    assertThat(typo.code()).isEqualTo(ExitCode.USAGE);
    assertThat(typo.err())
        .contains("there is no code 'resource-blokced'", "hactl explain --code resource-blocked");
    assertThat(run(directory, "explain --code cycle").err()).contains("ordering-cycle");
    assertThat(run(directory, "explain --code qqqq").err()).contains("check the spelling");
  }

  @Test
  void codeExcludesTheOtherArguments() {
    assertThat(run(directory, "explain web --code resource-blocked").code())
        .isEqualTo(ExitCode.USAGE);
    assertThat(run(directory, "explain --on bob --code resource-blocked").err())
        .contains("--code cannot be combined");
  }

  /** The name can also be lost because {@code --cib} treats all later arguments as files. */
  @Test
  void requiresAResourceOrNode() {
    Run run = run(directory, "explain --cib cib.xml web");

    assertThat(run.err()).contains("RESOURCE|NODE").doesNotContain("bug in hactl");
    assertThat(run.code()).isEqualTo(2);
  }
}
