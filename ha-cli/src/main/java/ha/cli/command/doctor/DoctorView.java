package ha.cli.command.doctor;

import ha.api.DoctorFinding;
import ha.api.DoctorFinding.Grade;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.message.Fix;
import ha.setup.doctor.DoctorReport;
import java.util.List;

/** Formats the report of {@code hactl doctor}. */
final class DoctorView {
  private DoctorView() {}

  static void onto(Page page, DoctorReport report, boolean withIgnored) {
    // Monitoring systems show the first line, so it is never wrapped.
    page.exactly(Line.of(Tone.STRONG, report.summary()));
    for (Grade grade : Grade.values()) {
      String heading =
          switch (grade) {
            case CRITICAL -> "Critical";
            case WARNING -> "Warnings";
            case NOT_CHECKED -> "Not checked";
          };
      section(
          page, heading, report.findings().stream().filter(f -> f.severity() == grade).toList());
    }
    if (withIgnored) {
      section(page, "Ignored", report.ignored());
    }
    if (!report.findings().isEmpty()) {
      page.gap().remark("To read more about a finding, run: hactl explain --code CODE");
    }
  }

  private static void section(Page page, String heading, List<DoctorFinding> findings) {
    if (!findings.isEmpty()) {
      page.heading(heading);
    }
    for (DoctorFinding finding : findings) {
      Line mark =
          switch (finding.severity()) {
            case CRITICAL -> Line.BAD;
            case WARNING -> Line.WARNING;
            case NOT_CHECKED -> Line.of(Tone.WARNING, "? ");
          };
      page.add(
          Line.of("  ").plus(mark),
          Line.of(Tone.STRONG, finding.node().map(node -> node + ": ").orElse(""))
              .plus(finding.text())
              .plus(Tone.FAINT, " [" + finding.code() + "]"));
      page.add(
          Line.of(Tone.FAINT, "    do     "), Line.of(Tone.COMMAND, Fix.text(finding.fixes())));
    }
  }
}
