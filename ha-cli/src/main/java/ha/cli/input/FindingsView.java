package ha.cli.input;

import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.Finding.Severity;
import java.util.List;

/** Findings in a file, each with the line it is about and a mark under the column. */
public final class FindingsView {
  private static final int MARGIN = 8;

  private FindingsView() {}

  /**
   * Prints the findings.
   *
   * @param text the content of the file
   */
  public static void onto(Page page, List<Finding> findings, String text) {
    List<String> lines = text.lines().toList();
    for (Finding finding : findings) {
      page.gap();
      Line where =
          finding.position().toString().isEmpty()
              ? Line.EMPTY
              : Line.of(Tone.STRONG, finding.position() + ": ");
      Line kind =
          switch (finding.severity()) {
            case ERROR -> Line.of(Tone.BAD, "error: ");
            case WARNING -> Line.of(Tone.WARNING, "warning: ");
          };
      if (where.width() > page.width() / 2) {
        // A long path would leave no room for the message.
        page.exactly(Line.of(Tone.STRONG, finding.position() + ":"));
        where = Line.EMPTY;
      }
      page.add(
          where.plus(kind),
          Line.of("  "),
          Line.of(finding.message() + finding.code().map(code -> " [" + code + "]").orElse("")));
      source(page, finding, lines);
      page.detail("expected:", Line.of(finding.expected()));
      page.detail("fix:", Line.of(Tone.COMMAND, finding.fix()));
    }
    page.gap();
  }

  private static void source(Page page, Finding finding, List<String> lines) {
    int number = finding.position().line();
    if (number < 1 || number > lines.size()) {
      return;
    }
    String line = lines.get(number - 1);
    String margin = " ".repeat(MARGIN - 3 - Integer.toString(number).length()) + number + " │ ";
    int room = Math.max(10, page.width() - MARGIN);
    int column = Math.clamp(finding.position().column(), 1, Math.max(1, line.length() + 1));
    int from = column > room ? column - room / 2 : 0;
    String shown = line.substring(from, Math.min(line.length(), from + room));
    page.exactly(Line.of(Tone.FAINT, margin).plus(shown.replace('\t', ' ')));
    page.exactly(
        Line.of(Tone.FAINT, " ".repeat(MARGIN - 3) + " │ ")
            .plus(" ".repeat(column - 1 - from))
            .plus(Tone.BAD, "^"));
  }

  /** {@code 2 errors, 1 warning}. */
  public static String counted(List<Finding> findings) {
    long errors = findings.stream().filter(f -> f.severity() == Severity.ERROR).count();
    long warnings = findings.size() - errors;
    String first = errors == 0 ? "" : Phrases.counted(errors, "error");
    String second = warnings == 0 ? "" : Phrases.counted(warnings, "warning");
    return first.isEmpty() || second.isEmpty() ? first + second : first + ", " + second;
  }
}
