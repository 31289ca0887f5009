package ha.cli.command.support;

import ha.api.PlanSummary;
import ha.api.PlanSummary.Downtime;
import ha.api.PlanSummary.Step;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import java.util.List;

/** Prints the preview of a change. */
public final class PlanView {
  private PlanView() {}

  public static void onto(Page page, PlanSummary plan) {
    List<String> effects = plan.steps().stream().flatMap(step -> step.effect().stream()).toList();
    if (!effects.isEmpty()) {
      page.heading("Effect on the VMs");
      effects.forEach(text -> page.add(Line.of("  "), text));
    }
    if (plan.steps().isEmpty()) {
      page.gap().remark("No resources will be started, stopped or moved.");
    } else {
      page.heading("Planned actions");
      Table table = Table.of(3);
      for (Step step : plan.steps()) {
        table.row(
            Line.of(step.action()),
            Line.of(Tone.STRONG, step.subject()).plus(way(step)),
            Line.of(Tone.FAINT, step.reason()));
      }
      table.onto(page, 2);
    }
    if (!plan.downtime().isEmpty()) {
      page.heading("Expected downtime");
      Table table = Table.of(2);
      for (Downtime downtime : plan.downtime()) {
        table.row(
            Line.of(downtime.resource().value()),
            Line.of(
                downtime.estimate().isZero()
                    ? "duration unknown"
                    : "about " + Times.precise(downtime.estimate())));
      }
      table.onto(page, 2);
    }
    list(page, "Risks", plan.risks());
    list(page, "Reduced redundancy", plan.warnings());
  }

  private static void list(Page page, String heading, List<String> texts) {
    if (!texts.isEmpty()) {
      page.heading(heading);
      texts.forEach(text -> page.add(Line.of("  ").plus(Tone.WARNING, "▲ "), text));
    }
  }

  private static String way(Step step) {
    String from = step.from().map(NodeName::value).orElse("");
    String to = step.to().map(NodeName::value).orElse("");

    if (to.isEmpty()) {
      return from.isEmpty() ? "" : " on " + from;
    }
    return from.isEmpty() || from.equals(to) ? " on " + to : " " + from + " → " + to;
  }
}
