package ha.cli.command.doctor;

import ha.api.BackupHealth;
import ha.api.DoctorFinding;
import ha.api.DoctorFinding.Grade;
import ha.cli.status.BackupAges;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.setup.doctor.DoctorReport;
import ha.setup.doctor.DurationEstimate;
import ha.setup.doctor.FailurePrediction;
import ha.setup.doctor.FailurePrediction.FailedPart;
import ha.setup.doctor.FindingGroup;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the report of {@code hactl doctor}. */
final class DoctorView {
  private DoctorView() {}

  static void onto(Page page, DoctorReport report, Instant now, boolean withIgnored) {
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
          page,
          heading,
          report.findings().stream().filter(f -> f.severity() == grade).toList(),
          report.checked());
    }
    section(page, "Advice", report.advice(), report.checked());
    if (withIgnored) {
      section(page, "Ignored", report.ignored(), report.checked());
    }
    backups(page, report.backups(), new BackupAges(now));
    estimates(page, report.estimates());
    whatIf(page, report.whatIf());
    if (!report.findings().isEmpty()) {
      page.gap().remark("To read more about a finding, run: hactl explain --code CODE");
    }
  }

  private static void backups(Page page, List<BackupHealth> backups, BackupAges ages) {
    if (backups.isEmpty()) {
      return;
    }
    Table table =
        Table.of(3)
            .row(
                Line.of(Tone.FAINT, "backup of"),
                Line.of(Tone.FAINT, "last backup"),
                Line.of(Tone.FAINT, "restore test"));
    backups.forEach(
        one -> table.row(Line.of(one.subject().text()), ages.backup(one), ages.test(one)));
    table.onto(page.heading("Backups"), 2);
  }

  /** Nodes with the same answer share a line. */
  private static void whatIf(Page page, List<FailurePrediction> predictions) {
    if (!predictions.isEmpty()) {
      page.heading("What if this part fails?");
    }
    Map<List<Object>, List<FailurePrediction>> lines =
        predictions.stream()
            .collect(
                Collectors.groupingBy(
                    one -> List.of(one.label(), one.cause(), one.causeOnOtherNodes()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    for (List<FailurePrediction> same : lines.values()) {
      FailurePrediction first = same.getFirst();
      Line mark =
          switch (Collections.max(List.of(first.vmsOnNode(), first.vmsOnOtherNodes()))) {
            case CONTINUE, RESTART -> Line.GOOD;
            case UNKNOWN -> Line.of(Tone.WARNING, "? ");
            case WAIT_FOR_PERSON -> Line.WARNING;
          };
      String nodes =
          same.stream().map(one -> one.node().value()).collect(Collectors.joining(" or "));
      boolean isNode = first.part() == FailedPart.SERVER || first.part() == FailedPart.WITNESS;
      page.add(
          Line.of("  ").plus(mark),
          Line.of(Tone.STRONG, first.label() + (isNode ? " " : " of ") + nodes + ": ")
              .plus(first.text()));
      same.stream()
          .flatMap(one -> one.fixes().stream())
          .distinct()
          .forEach(fix ->
              page.add(Line.of(Tone.FAINT, "    do     "), Line.of(Tone.COMMAND, fix.text())));
    }
  }

  private static void section(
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

  private static void estimates(Page page, List<DurationEstimate> estimates) {
    if (estimates.isEmpty()) {
      return;
    }
    Table table = Table.of(3);
    estimates.forEach(one ->
        table.row(
            Line.of(one.label()),
            Line.of(Times.rough(one.duration())),
            Line.of(Tone.FAINT, one.basis())));
    table.onto(page.heading("Estimated durations"), 2);
  }
}
