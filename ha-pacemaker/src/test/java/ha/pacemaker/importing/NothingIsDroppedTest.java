package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.write.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every statement of the input is translated, or is in the report with its line number. The test
 * does not trust the importers' own bookkeeping: it edits each line and compares the results.
 */
class NothingIsDroppedTest {
  private static final Pattern WORD = Pattern.compile("\\w+");

  /** XML ids only link elements to each other. */
  private static final Pattern AFTER_ID = Pattern.compile("(?s).* id=\"");

  /** The written configuration and the report, or the error if the file was refused. */
  private record Result(String yaml, List<ImportNote> notes, String error) {
    static Result of(ImportSample sample, List<String> lines) {
      try {
        Imported imported = sample.imported(String.join("\n", lines));
        return new Result(YamlWriter.write(imported.definitions()), imported.notes(), "");
      } catch (IllegalArgumentException e) {
        return new Result("", List.of(), String.valueOf(e.getMessage()));
      }
    }

    /** The value of a parameter may also be reported at the line that uses it. */
    boolean isSameAs(Result other, String editedLine) {
      return yaml.equals(other.yaml)
          && (!editedLine.matches(".*\\$\\w+=.*") || notes.equals(other.notes));
    }

    List<ImportNote> at(ImportSample sample, int index) {
      return notes.stream()
          .filter(n -> n.position().file().equals(sample.file) && n.position().line() == index + 1)
          .toList();
    }
  }

  private static List<String> replaced(List<String> lines, int index, String line) {
    List<String> edited = new ArrayList<>(lines);
    edited.set(index, line);
    return edited;
  }

  @ParameterizedTest
  @EnumSource
  void eachLineAffectsTheResultOrIsReported(ImportSample sample) {
    List<String> lines = sample.text.lines().toList();
    Result original = Result.of(sample, lines);
    List<String> dropped = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      String empty = lines.get(i).endsWith("\\") ? "\\" : "";
      if (original.at(sample, i).isEmpty()
          && Result.of(sample, replaced(lines, i, empty)).isSameAs(original, lines.get(i))) {
        dropped.add((i + 1) + ": " + lines.get(i));
      }
    }

    assertThat(original.error()).isEmpty();
    assertThat(original.toString()).doesNotContain("hidden1");
    assertThat(dropped).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void eachValueAffectsTheResultOrIsReported(ImportSample sample) {
    List<String> lines = sample.text.lines().toList();
    Result original = Result.of(sample, lines);
    List<String> dropped = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      List<ImportNote> before = original.at(sample, i);
      for (String line : edits(sample, lines.get(i))) {
        Result edited = Result.of(sample, replaced(lines, i, line));
        boolean reported =
            edited.at(sample, i).stream()
                .anyMatch(n -> n.kind() != ImportNote.Kind.CHANGED || !before.contains(n));
        if (!reported && edited.isSameAs(original, line)) {
          dropped.add((i + 1) + ": " + line);
        }
      }
    }

    assertThat(dropped).isEmpty();
  }

  /** The line with each value changed, and with one more value. */
  private static List<String> edits(ImportSample sample, String line) {
    List<String> edits = new ArrayList<>();
    boolean xml = line.contains("<");
    // Closing lines have no values, and the names of sync groups and sections have no counterpart.
    if (line.matches(".*(sync_group|^\\s*\\}|^\\s*</).*")
        || (sample == ImportSample.COROSYNC && line.endsWith("{"))) {
      return edits;
    }
    for (MatchResult word : WORD.matcher(line).results().toList()) {
      String head = line.substring(0, word.start());
      boolean quoted = head.chars().filter(c -> c == '"').count() % 2 == 1;
      if (!xml || (quoted && !AFTER_ID.matcher(head).matches())) {
        String text = word.group();
        String other = text.matches("\\d+") ? Long.toString(Long.parseLong(text) + 1) : text + "x";
        edits.add(head + other + line.substring(word.end()));
      }
    }
    edits.add(
        xml
            ? line.replaceFirst("<\\w[\\w-]*", "$0 extra=\"1\"")
            : line.replaceFirst("\\s*[{\\\\]?$", " extra$0"));
    return edits;
  }

  @ParameterizedTest
  @EnumSource
  void anUnknownStatementIsReportedAtEveryPlace(ImportSample sample) {
    List<String> lines = sample.text.lines().toList();
    List<String> dropped = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      List<String> edited = new ArrayList<>(lines);
      edited.add(i, sample.unknown);
      Result result = Result.of(sample, edited);
      boolean continued = lines.get(i - 1).endsWith("\\");
      boolean named =
          result.at(sample, i).toString().contains("unexpected")
              || result.error().startsWith(sample.file + ":" + (continued ? "" : i + 1 + ":"));
      if (!named) {
        dropped.add("before line " + (i + 1) + ": " + result.error());
      }
    }

    assertThat(dropped).isEmpty();
  }
}
