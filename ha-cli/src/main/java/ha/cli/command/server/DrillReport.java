package ha.cli.command.server;

import ha.api.Product;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.job.DrillDetail;
import ha.model.job.DrillDetail.DrillResult;
import ha.model.job.DrillDetail.DrillTest;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@code hactl drill}.
 *
 * @param failure why the drill has stopped; empty if it has passed
 */
record DrillReport(
    long job,
    String version,
    Instant started,
    List<NodeName> nodes,
    boolean passed,
    List<ReportedTest> tests,
    List<String> skipped,
    String failure) {
  /** The result is absent unless the test has passed. */
  record ReportedTest(
      JobAction action, NodeName node, String text, boolean failed, Optional<DrillResult> result) {
    void onto(Page page) {
      page.add(
          result.isPresent() ? Line.GOOD : failed ? Line.BAD : Line.of("- "),
          text + (result.isPresent() || failed ? "" : " (not run)"));
      result.ifPresent(found -> {
        found
            .position()
            .ifPresent(last ->
                page.detail(
                    "guest",
                    Line.of(
                        found.restarted()
                            ? "restarted, was down for %s, and lost no record"
                                .formatted(Times.precise(found.interruption()))
                            : "kept running; its longest pause was "
                                + Times.precise(found.interruption()))));
        found.prediction().ifPresent(predicted -> page.detail("doctor", Line.of(predicted)));
      });
    }
  }

  static DrillReport of(Job job) {
    DrillDetail drill = job.plan().detail(DrillDetail.class).orElseThrow();
    List<DrillResult> results = job.result().findings(DrillResult.class);
    List<ReportedTest> tests = new ArrayList<>();
    for (DrillTest test : drill.tests()) {
      boolean failed =
          tests.size() == results.size()
              && job.failures().stream().anyMatch(failure -> failure.action() == test.action());
      tests.add(
          new ReportedTest(
              test.action(),
              test.node(),
              test.text(),
              failed,
              results.stream().skip(tests.size()).findFirst()));
    }
    String rest =
        job.state() == JobState.FAILED || job.state() == JobState.CANCELED
            ? "; if the test VM " + drill.vm() + " remains, delete it with hactl vm remove"
            : "";
    return new DrillReport(
        job.id(),
        Product.version(),
        job.started(),
        drill.nodes(),
        job.state() == JobState.DONE,
        tests,
        drill.skipped(),
        job.cause() + rest);
  }

  void onto(Page page) {
    page.heading(
        "Drill of %s at %s (ha %s, job %d)"
            .formatted(Phrases.all(nodes), started.truncatedTo(ChronoUnit.SECONDS), version, job));
    tests.forEach(test -> test.onto(page));
    page.gap();
    skipped.forEach(reason -> page.add(Line.WARNING, reason));
    page.add(
        passed ? Line.GOOD : Line.BAD,
        passed
            ? "All " + tests.size() + " tests have passed, and no record was lost."
            : "The drill has not passed: " + failure);
  }
}
