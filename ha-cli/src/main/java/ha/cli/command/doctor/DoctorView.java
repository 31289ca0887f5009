package ha.cli.command.doctor;

import ha.api.BackupHealth;
import ha.api.DoctorFinding.Grade;
import ha.api.StatusProblem;
import ha.cli.status.BackupAges;
import ha.cli.status.FindingSection;
import ha.cli.status.ProtectionView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.message.Code;
import ha.setup.doctor.DoctorReport;
import ha.setup.doctor.DurationEstimate;
import ha.setup.doctor.FailurePrediction;
import ha.setup.doctor.FailurePrediction.FailedPart;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the report of {@code hactl doctor}. */
final class DoctorView {
  private DoctorView() {}

  static void onto(
      Page page,
      DoctorReport report,
      Instant now,
      List<StatusProblem> problems,
      List<Code> ignored,
      boolean wide) {
    // Monitoring systems show the first line, so it is never wrapped.
    page.exactly(Line.of(Tone.STRONG, report.summary()));
    for (Grade grade : Grade.values()) {
      String heading =
          switch (grade) {
            case CRITICAL -> "Critical";
            case WARNING -> "Warnings";
            case NOT_CHECKED -> "Not checked";
          };
      FindingSection.onto(
          page,
          heading,
          report.findings().stream().filter(f -> f.severity() == grade).toList(),
          report.checked());
    }
    new ProtectionView(report.vms(), now).onto(page, problems, ignored, wide);
    FindingSection.onto(page, "Advice", report.advice(), report.checked());
    if (wide) {
      FindingSection.onto(page, "Ignored", report.ignored(), report.checked());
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
