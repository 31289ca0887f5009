package ha.cli.situation;

import ha.api.Explanation;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Score;
import ha.model.definition.SourcePosition;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Answer.Verdict;
import ha.model.plan.Decision;
import ha.model.plan.NodeVerdict;
import ha.model.plan.Reason;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints an explanation: the summary, the deciding reasons, each node, and recent events.
 *
 * @param everything whether to also print all scores
 */
record ExplanationView(Explanation explanation, ZoneId zone, boolean everything) {
  private static final int LABEL = 6;

  void onto(Page page) {
    explanation.answers().forEach(answer -> answer(page, answer));
    if (everything) {
      explanation.decisions().forEach(decision -> scores(page, decision));
    }
    if (!explanation.lately().isEmpty()) {
      page.heading("Recent events");
      explanation
          .lately()
          .forEach(event ->
              page.add(
                  Line.of(Tone.FAINT, "  " + Times.moment(event.at(), zone) + "  "),
                  Line.of(" ".repeat(6)),
                  Line.of(event.text())));
    }
    if (explanation.revision() > 0) {
      String made =
          "as of "
              + Times.moment(explanation.at(), zone)
              + ", configuration revision "
              + explanation.revision();
      page.gap().remark(made);
    }
  }

  private static void answer(Page page, Answer answer) {
    page.gap().add("", "  ", Line.of(Tone.STRONG, answer.headline()).plus(mark(answer.mood())));
    answer.causes().forEach(cause -> cause(page, "  ", Line.EMPTY, cause));
    places(page, answer);
  }

  private static Line mark(Assessment assessment) {
    return switch (assessment) {
      case FINE -> Line.of(Tone.GOOD, " ✔");
      case WAITING -> Line.of(Tone.WARNING, " …");
      case WRONG -> Line.of(Tone.BAD, " ✖");
    };
  }

  /** Prints one reason, followed by its suggested fixes. */
  private static void cause(Page page, String indent, Line first, Cause cause) {
    Line start = Line.of(indent).plus(first);
    Line text = Line.of(cause.text());
    if (cause.position().line() > 0) {
      Line where = Line.of(Tone.FAINT, cause.position().toString()).unbroken();
      text = text.plus(Tone.FAINT, "  ").plus(where);
    }
    page.add(start, text);
    for (Remedy remedy : cause.remedies()) {
      remedy(page, " ".repeat(start.width() + 2), remedy);
    }
  }

  private static void remedy(Page page, String indent, Remedy remedy) {
    String label =
        switch (remedy.kind()) {
          case COMMAND, ACT -> "do:";
          case EDIT -> "edit:";
          case WAIT -> "wait:";
        };
    Tone tone = remedy.kind() == Remedy.Kind.COMMAND ? Tone.COMMAND : Tone.PLAIN;
    Line text = Line.of(tone, remedy.text());
    boolean elsewhere =
        remedy.kind() == Remedy.Kind.EDIT && !remedy.position().equals(SourcePosition.NONE);
    Line start = Line.of(Tone.FAINT, indent + label + " ".repeat(LABEL - label.length()));
    page.add(start, elsewhere ? Line.of(remedy.position() + ": ").plus(text) : text);
  }

  // ---- places --------------------------------------------------------------------------------

  /** Groups the nodes that have the same verdict and causes. */
  private record Same(Verdict verdict, List<Cause> causes) {}

  private static void places(Page page, Answer answer) {
    Map<Same, List<String>> same = new LinkedHashMap<>();
    for (Place place : answer.places()) {
      same.computeIfAbsent(new Same(place.verdict(), place.causes()), k -> new ArrayList<>())
          .add(place.name());
    }
    List<String> names = same.values().stream().map(all -> String.join(", ", all)).toList();
    int width = names.stream().mapToInt(String::length).max().orElse(0);
    if (!names.isEmpty()) {
      page.gap();
    }
    int next = 0;
    for (Same said : same.keySet()) {
      place(page, said, names.get(next++), Math.min(width, 24));
    }
  }

  private static void place(Page page, Same said, String name, int width) {
    Line mark =
        switch (said.verdict()) {
          case HERE -> Line.of(Tone.GOOD, "● ");
          case NEXT -> Line.of(Tone.WARNING, "→ ");
          case POSSIBLE -> Line.of(Tone.FAINT, "○ ");
          case NO -> Line.BAD;
        };
    String padded = name + " ".repeat(Math.max(0, width - name.length()) + 2);
    Line first = mark.plus(Tone.STRONG, padded).plus(Tone.FAINT, word(said.verdict()));
    if (said.causes().isEmpty()) {
      page.add(Line.of("  ").plus(first));
      return;
    }
    Line start = first;
    for (Cause cause : said.causes()) {
      cause(page, "  ", start, cause);
      start = Line.of(" ".repeat(first.width()));
    }
  }

  private static String word(Verdict verdict) {
    return switch (verdict) {
      case HERE -> "here     ";
      case NEXT -> "next     ";
      case POSSIBLE -> "allowed  ";
      case NO -> "no       ";
    };
  }

  // ---- scores --------------------------------------------------------------------------------

  private static void scores(Page page, Decision decision) {
    page.heading("Scores of " + decision.resource());
    Table table = new Table(Table.KEEP, Table.KEEP, 1, Table.KEEP);
    for (NodeVerdict verdict : decision.nodes()) {
      table.row(
          Line.of(Tone.STRONG, verdict.node().value()),
          Line.of(tone(verdict.score()), signed(verdict.score())));
      for (Reason reason : verdict.contributions()) {
        String where = reason.position().line() == 0 ? "" : "  " + reason.position();
        table.row(
            Line.EMPTY,
            reason.score().map(s -> Line.of(tone(s), signed(s))).orElse(Line.EMPTY),
            Line.of(Tone.FAINT, reason.rule()),
            Line.of(reason.text()).plus(Tone.FAINT, where));
      }
    }
    table.onto(page, 2);
  }

  private static String signed(Score score) {
    return score.value() > 0 ? "+" + score : score.toString();
  }

  private static Tone tone(Score score) {
    return score.value() < 0 ? Tone.BAD : Tone.GOOD;
  }
}
