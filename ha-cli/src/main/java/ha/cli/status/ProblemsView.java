package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.StatusProblem;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.ZoneId;
import java.util.function.Supplier;

/** The problems, each with its code, what the cluster does next and what the user can do. */
public record ProblemsView(ClusterStatus status, Supplier<ZoneId> zone) {
  /** Puts them on {@code page}; nothing if there are none. */
  public void onto(Page page) {
    QuorumStatus quorum = status.quorum();
    if (status.problems().isEmpty() && quorum.held()) {
      return;
    }
    page.heading("Problems");
    // Newer daemons list the missing quorum among the problems, with a code.
    boolean listed = quorum.held() || quorum.waiting().flatMap(Waiting::problem).isPresent();
    if (!listed) {
      noQuorum(page, quorum);
    }
    status.problems().stream()
        .filter(problem -> listed || !problem.text().equals(quorum.reason()))
        .forEach(problem -> show(page, problem));
  }

  private void noQuorum(Page page, QuorumStatus quorum) {
    title(page, Severity.ERROR, Line.of("no quorum: " + quorum.reason()));
    quorum.waiting().ifPresent(waiting -> waiting(page, waiting));
  }

  /** Prints the requirements for quorum below the reason for its loss. */
  public void waiting(Page page, Waiting waiting) {
    String names = Phrases.list(waiting.nodes());
    String age = Times.rough(Duration.between(waiting.since(), status.at()));
    detail(page, "waited", Line.of(age + (names.isEmpty() ? "" : " for " + names)));
    if (!waiting.text().equals(status.quorum().reason())) {
      detail(page, "", Line.of(waiting.text()));
    }
    detail(page, "do", Line.of(Tone.COMMAND, waiting.wayOut()));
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
