package ha.cli.status;

import ha.api.StatusProblem;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Code;
import ha.model.message.Fix;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shows the leader's verdict on the VMs. {@code now} is the leader's time. */
public record ProtectionView(List<VmVerdict> vms, Instant now) {
  private static final int MAX_NAMED = 5;
  private static final int MAX_GAPS = 6;

  /** One reason with the answers that it causes. */
  private record ProtectionGap(
      VerdictResult result, VerdictReason reason, List<VerdictQuestion> questions) {
    Code code() {
      return reason.code();
    }
  }

  /**
   * Lists each reason once, with its VMs.
   *
   * @param listed the problems that the page already shows
   * @param ignored the codes of the reasons to omit
   */
  public void onto(Page page, List<StatusProblem> listed, List<Code> ignored, boolean wide) {
    if (vms.isEmpty()) {
      return;
    }
    Map<ProtectionGap, Set<ResourceId>> gaps = gaps(listed);
    if (gaps.isEmpty() && !wide) {
      long verified =
          vms.stream()
              .filter(
                  vm -> vm.answers().stream().allMatch(one -> one.result() == VerdictResult.YES))
              .count();
      if (verified > 0) {
        page.gap()
            .add(
                Line.GOOD,
                "%s of %s verified: %s"
                    .formatted(
                        verified,
                        Phrases.counted(vms.size(), "VM"),
                        labels(List.of(VerdictQuestion.values()))));
      }
      return;
    }
    gaps.keySet().removeIf(gap -> ignored.contains(gap.code()));
    if (wide) {
      table().onto(page.heading("Protection"), 2);
    } else if (!gaps.isEmpty()) {
      page.heading("Protection");
    }
    int shown = wide ? gaps.size() : MAX_GAPS;
    gaps.entrySet().stream()
        .limit(shown)
        .forEach(gap -> gap(page, gap.getKey(), List.copyOf(gap.getValue())));
    if (gaps.size() > shown) {
      page.add(
          Line.of("  "),
          Line.of(Tone.FAINT, "To see " + (gaps.size() - shown) + " more, add -o wide."));
    }
  }

  /** Shows every answer, with its age or with its reasons and fixes. */
  public void answersOnto(Page page) {
    for (VmVerdict vm : vms) {
      page.heading("Protection");
      for (VerdictAnswer answer : vm.answers()) {
        page.add(
            Line.of(Tone.FAINT, "  %-11s".formatted(label(answer.question()))),
            result(answer, "yes, checked "));
        String indent = " ".repeat(15);
        for (VerdictReason reason : answer.reasons()) {
          page.add(Line.of(indent), text(reason));
          fix(page, indent + "do  ", reason);
        }
      }
    }
  }

  /** The worst first. A stopped VM needs no failover. */
  private Map<ProtectionGap, Set<ResourceId>> gaps(List<StatusProblem> listed) {
    Map<ProtectionGap, Set<ResourceId>> gaps = new LinkedHashMap<>();
    for (VerdictResult result : List.of(VerdictResult.NO, VerdictResult.NOT_VERIFIED)) {
      for (VmVerdict vm : vms) {
        List<VerdictAnswer> answers =
            vm.answers().stream()
                .filter(one -> one.result() == result && !one.has(VerdictCode.VM_STOPPED))
                .toList();
        for (VerdictReason reason :
            answers.stream().flatMap(one -> one.reasons().stream()).toList()) {
          List<VerdictQuestion> questions =
              answers.stream()
                  .filter(one -> one.reasons().contains(reason))
                  .map(VerdictAnswer::question)
                  .toList();
          gaps.computeIfAbsent(
                  new ProtectionGap(result, shortened(reason, listed), questions),
                  _ -> new LinkedHashSet<>())
              .add(vm.vm());
        }
      }
    }
    return gaps;
  }

  private static VerdictReason shortened(VerdictReason reason, List<StatusProblem> listed) {
    return listed.stream()
            .anyMatch(problem ->
                problem.code().equals(Optional.of(reason.code()))
                    && problem.node().equals(reason.node()))
        ? new VerdictReason(reason.code(), Optional.empty(), "see above", List.of())
        : reason;
  }

  private void gap(Page page, ProtectionGap gap, List<ResourceId> affected) {
    String names =
        affected.size() == vms.size() && vms.size() > MAX_NAMED
            ? "all " + vms.size() + " VMs"
            : Phrases.few(affected, MAX_NAMED, ", ");
    String title =
        labels(gap.questions())
            + (gap.result() == VerdictResult.NO ? " not working" : " not verified");
    page.add(
        Line.of("  ").plus(mark(gap.result())),
        Line.of(Tone.STRONG, title + " for " + names + ": ").plus(text(gap.reason())));
    fix(page, "    do     ", gap.reason());
  }

  private Table table() {
    Table table = Table.of(VerdictQuestion.values().length + 1);
    table.row(
        Stream.concat(
                Stream.of("vm"), Stream.of(VerdictQuestion.values()).map(ProtectionView::label))
            .map(title -> Line.of(Tone.FAINT, title))
            .toArray(Line[]::new));
    for (VmVerdict vm : vms) {
      table.row(
          Stream.concat(
                  Stream.of(Line.of(Tone.STRONG, vm.vm().value())),
                  vm.answers().stream().map(answer -> result(answer, "")))
              .toArray(Line[]::new));
    }
    return table;
  }

  private Line result(VerdictAnswer answer, String beforeAge) {
    return mark(answer.result())
        .plus(
            switch (answer.result()) {
              case YES -> answer.checked().map(at -> beforeAge + Times.ago(at, now)).orElse("yes");
              case NOT_VERIFIED -> "not verified";
              case NO -> "no";
            });
  }

  private static Line mark(VerdictResult result) {
    return switch (result) {
      case YES -> Line.GOOD;
      case NOT_VERIFIED -> Line.of(Tone.WARNING, "? ");
      case NO -> Line.WARNING;
    };
  }

  private static Line text(VerdictReason reason) {
    return Line.of(reason.text()).plus(Tone.FAINT, " [" + reason.code() + "]");
  }

  private static void fix(Page page, String label, VerdictReason reason) {
    if (!reason.fixes().isEmpty()) {
      page.add(Line.of(Tone.FAINT, label), Line.of(Tone.COMMAND, Fix.text(reason.fixes())));
    }
  }

  private static String labels(List<VerdictQuestion> questions) {
    return Phrases.list(questions.stream().map(ProtectionView::label).toList());
  }

  private static String label(VerdictQuestion question) {
    return question.name().toLowerCase(Locale.ROOT);
  }
}
