package ha.cli.status;

import ha.api.DoctorFinding;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.setup.doctor.FindingGroup;
import java.util.List;

/** A list of findings or advice. Nodes with the same finding share an entry. */
public final class FindingSection {
  private FindingSection() {}

  public static void onto(
      Page page, String heading, List<DoctorFinding> findings, List<NodeName> nodes) {
    if (!findings.isEmpty()) {
      page.heading(heading);
    }
    for (FindingGroup group : FindingGroup.of(findings, nodes)) {
      DoctorFinding first = group.findings().getFirst();
      Line mark =
          Line.of("  ")
              .plus(
                  switch (first.severity()) {
                    case CRITICAL -> Line.BAD;
                    case WARNING -> Line.WARNING;
                    case NOT_CHECKED -> Line.of(Tone.WARNING, "? ");
                  });
      Line code = Line.of(Tone.FAINT, " [" + first.code() + "]");
      for (var text : group.texts().entrySet()) {
        String where = text.getValue().isEmpty() ? "" : Phrases.list(text.getValue()) + ": ";
        page.add(mark, Line.of(Tone.STRONG, where).plus(text.getKey()).plus(code));
        mark = Line.of("    ");
        code = Line.EMPTY;
      }
      page.add(Line.of(Tone.FAINT, "    do     "), Line.of(Tone.COMMAND, group.fix()));
    }
  }
}
