package ha.cli.situation;

import ha.cli.Context;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.pacemaker.report.CorpusJson;
import java.util.function.Consumer;

/** Prints simulation results in the requested format. */
record PlanPrinter(Context context, SimulateCommand.Format format) {
  void print(byte[] text) {
    context.out().writeBytes(text); // One write, without an encoder's small chunks.
  }

  /** Renders a result. Thread-safe. */
  byte[] render(SimulatedCase situation) {
    return switch (situation) {
      case SimulatedPlan decided ->
          switch (format) {
            case JSON ->
                encoded(
                    CorpusJson.line(
                            decided.name(),
                            decided.facts().definitions(),
                            decided.facts().snapshot(),
                            decided.plan(),
                            decided.assumptions(),
                            decided.failingStarts())
                        + "\n");
            case TEXT -> page(page -> new SituationView(decided, context.wide()).onto(page));
            case DOT -> encoded(DotText.of(decided));
            case SVG -> encoded(SvgDrawing.of(decided));
          };
      case SimulatedCase.Unreadable(String name, String error) ->
          switch (format) {
            case JSON -> encoded(CorpusJson.error(name, error) + "\n");
            case TEXT ->
                page(page -> page.add(Line.BAD.plus(Tone.STRONG, name).plus(": " + error)));
            case DOT -> encoded("// " + name + ": " + error.replace('\n', ' ') + "\n");
            case SVG -> encoded("<!-- " + name + ": " + error.replace("--", "- -") + " -->\n");
          };
    };
  }

  private byte[] encoded(String text) {
    return text.getBytes(context.out().charset());
  }

  private byte[] page(Consumer<Page> content) {
    Page page = context.page();
    content.accept(page);
    return page.gap().encoded(context.out().charset());
  }
}
