package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.StatusProblem;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.message.Fix;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.ZoneId;
import java.util.function.Supplier;

/** The problems, each with its code, what the cluster does next and what the user can do. */
public record ProblemsView(ClusterStatus status, Supplier<ZoneId> zone) {
  /** Puts them on {@code page}; nothing if there are none. */
  public void onto(Page page) {
    if (status.problems().isEmpty()) {
      return;
    }
    page.heading("Problems");
    status.problems().forEach(problem -> show(page, problem));
  }

  /** Prints the requirements for quorum below the reason for its loss. */
  public void waiting(Page page, Waiting waiting) {
    String names = Phrases.list(waiting.nodes());
    String age = Times.rough(Duration.between(waiting.since(), status.at()));
    detail(page, "waited", Line.of(age + (names.isEmpty() ? "" : " for " + names)));
    if (!waiting.text().equals(status.quorum().reason())) {
      detail(page, "", Line.of(waiting.text()));
    }
    detail(page, "do", Line.of(Tone.COMMAND, Fix.text(waiting.fixes())));
  }

  /** Puts one problem on {@code page}. */
  public void show(Page page, StatusProblem problem) {
    Line text = Line.of(problem.text());
    if (problem.since().isPresent()) {
      String age = Times.ago(problem.since().orElseThrow(), status.at());
      text = text.plus(Tone.FAINT, " (" + age + ")");
    }
    if (problem.code().isPresent()) {
      text = text.plus(Tone.FAINT, " [" + problem.code().orElseThrow() + "]");
    }
    title(page, problem.severity(), text);
    wayOut(page, problem);
  }

  /** Prints the cluster's next automatic step and the suggested fix. */
  private void wayOut(Page page, StatusProblem problem) {
    if (!problem.next().isEmpty()) {
      Line next = Line.of(problem.next());
      if (problem.nextAt().isPresent()) {
        String when = Times.ahead(problem.nextAt().orElseThrow(), status.at(), zone.get());
        next = next.plus(Tone.FAINT, " · ").plus(Tone.STRONG, when);
      }
      detail(page, "next", next);
    } else if (problem.severity() == Severity.ERROR) {
      detail(page, "next", Line.of("nothing happens automatically; an administrator must act"));
    }
    detail(page, "do", Line.of(Tone.COMMAND, problem.remedy()));
  }

  private static void title(Page page, Severity severity, Line text) {
    Line mark =
        switch (severity) {
          case ERROR -> Line.of("  ").plus(Tone.BAD, "✖ ");
          case WARNING -> Line.of("  ").plus(Tone.WARNING, "▲ ");
        };
    page.add(mark, text);
  }

  private static void detail(Page page, String label, Line text) {
    if (!text.isEmpty()) {
      String padded = label + " ".repeat(7 - label.length());
      page.add(Line.of("    ").plus(Tone.FAINT, padded), text);
    }
  }
}
