package ha.cli.status;

import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.ClusterStatus.DownService;
import ha.api.ClusterStatus.QuorumStatus;
import ha.api.DoctorFinding;
import ha.api.FailoverReadiness;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.api.VerdictCode;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The status page: header, services that are down, problems, nodes, resources and the rest. */
public final class StatusView {
  private final ClusterStatus status;
  private final ClusterStatus shown;
  private final boolean part;
  private final Supplier<ZoneId> zone;
  private final boolean wide;

  /**
   * Shows {@code status}, with every column if {@code wide}.
   *
   * @param only the node that was asked for; absent: all
   */
  public StatusView(
      ClusterStatus status, Optional<NodeName> only, Supplier<ZoneId> zone, boolean wide) {
    this.status = status;
    this.shown = only.map(node -> StatusLookup.about(status, node)).orElse(status);
    this.part = only.isPresent();
    this.zone = zone;
    this.wide = wide;
  }

  /** Puts everything on {@code page}. */
  public void onto(Page page) {
    header(page);
    servicesDown(page);
    new ProblemsView(shown, zone).onto(page);
    new NodesView(shown, wide).onto(page);
    new HardwareView(shown, part || wide).onto(page);
    new ResourcesView(shown, part, wide).onto(page);
    new OverridesView(shown, zone).onto(page);
    new FailuresView(shown, zone).onto(page);
    shown.protection().ifPresent(verdict -> protection(page, verdict));
  }

  private void protection(Page page, ClusterProtection verdict) {
    new ProtectionView(verdict.vms(), status.at()).onto(page, shown.problems(), List.of(), wide);
    FindingSection.onto(
        page,
        "Advice",
        verdict.advice().stream()
            // The table of the nodes already has this advice.
            .filter(advice -> !advice.code().equals(VerdictCode.FENCING_NOT_TESTED.code()))
            .map(DoctorFinding::advice)
            .toList(),
        status.servers());
  }

  /** Puts the header, the problems and the faults of the verdict on {@code page}. */
  public void problemsOnto(Page page) {
    header(page);
    servicesDown(page);
    ProblemsView view = new ProblemsView(shown, zone);
    view.onto(page);
    List<StatusProblem> faults = VerdictProblems.of(shown);
    if (!faults.isEmpty()) {
      page.heading("Protection");
      faults.forEach(fault -> view.show(page, fault));
    }
  }

  private void servicesDown(Page page) {
    if (shown.down().isEmpty()) {
      return;
    }
    page.heading("Services down");
    Table table = new Table(Table.KEEP, Table.KEEP, 1, Table.KEEP);
    for (DownService down : withoutOwnVolumes(shown.down())) {
      String age =
          down.since()
              .map(since -> " for " + Times.rough(Duration.between(since, status.at())))
              .orElse("");
      boolean frozen = down.frozen().orElse(false);
      boolean unreachable = down.unreachable().orElse(false);
      String state = frozen ? "frozen" : unreachable ? "unreachable" : "down";
      String place = frozen ? "cannot write on " : unreachable ? "no uplink on " : "last ran on ";
      table.row(
          Line.of(Tone.BAD, "✖ ").plus(Tone.STRONG, down.service().value()),
          Line.of(Tone.BAD, state + age),
          Line.of(Tone.FAINT, down.node().map(node -> place + node).orElse("")),
          down.needsAction()
              ? Line.of(Tone.BAD, "an administrator must act")
              : Line.of(Tone.WARNING, "automatic recovery in progress"));
    }
    table.onto(page, 2);
  }

  /** A VM and its volume are one outage. */
  private List<DownService> withoutOwnVolumes(List<DownService> down) {
    List<ResourceStatus> vms = status.vms();
    Set<String> volumes =
        vms.stream()
            .filter(vm -> down.stream().anyMatch(one -> one.service().equals(vm.id())))
            .flatMap(vm -> vm.vm().orElseThrow().ownResources().stream())
            .flatMap(id -> status.resource(id).stream())
            .flatMap(volume -> volume.instances().stream())
            .map(instance -> instance.id().base())
            .collect(Collectors.toSet());
    return down.stream().filter(one -> !volumes.contains(one.service().base())).toList();
  }

  private void header(Page page) {
    Line start = Line.of(Tone.STRONG, status.cluster() + "  ");
    Line rest = Line.of(" ".repeat(start.width()));
    List<Line> facts = new ArrayList<>();
    if (!status.down().isEmpty()) {
      List<DownService> down = withoutOwnVolumes(status.down());
      boolean onlyVms =
          down.stream()
              .allMatch(
                  one -> status.resource(one.service()).flatMap(ResourceStatus::vm).isPresent());
      facts.add(
          Line.of(
              Tone.BAD, "✖ " + Phrases.counted(down.size(), onlyVms ? "VM" : "service") + " down"));
    }
    facts.add(summary());
    if (status.maintenance() && summary().spans().getFirst().tone() == Tone.BAD) {
      facts.add(Line.of(Tone.WARNING, "maintenance mode"));
    }
    facts.add(quorum(status.quorum()));
    facts.add(
        status
            .leader()
            .map(leader -> Line.of("leader " + leader))
            .orElse(Line.of(Tone.BAD, "no leader")));
    facts.add(
        Line.of(status.revision() == 0 ? "no configuration yet" : "revision " + status.revision()));
    if (wide) {
      facts.add(Line.of("term " + status.term()));
    }
    List<Line> whole = facts.stream().map(Line::unbroken).toList();
    page.add(start, rest, Line.join("\u00A0· ", whole));
    status
        .lastChange()
        .ifPresent(change ->
            page.add(
                rest,
                rest,
                Line.of(
                    Tone.FAINT,
                    "changed "
                        + Times.ago(change.at(), status.at())
                        + " by "
                        + change.author()
                        + (change.reason().isEmpty() ? "" : ": " + change.reason()))));
    status
        .failover()
        .ifPresent(failover -> page.add(rest, rest, Line.of(tone(failover), failover.summary())));
    status.detection().stream()
        .flatMap(detection -> DetectionLines.of(detection, status.at(), wide).stream())
        .forEach(line -> page.add(rest, rest, line));
    if (!status.leader().equals(Optional.of(status.answeredBy()))) {
      page.add(rest, rest, Line.of(Tone.FAINT, "as seen from " + status.answeredBy()));
    }
  }

  private static Tone tone(FailoverReadiness failover) {
    return failover.verdict() == FailoverReadiness.Survival.AT_RISK ? Tone.WARNING : Tone.FAINT;
  }

  private Line summary() {
    long errors = status.errors().size();
    long warnings = status.problems().size() - errors;
    if (!status.quorum().held()) {
      return Line.of(Tone.BAD, "✖ no quorum");
    }
    if (errors > 0) {
      return Line.of(Tone.BAD, "✖ " + Phrases.counted(errors, "problem"));
    }
    if (status.maintenance()) {
      return Line.of(Tone.WARNING, "▲ maintenance mode");
    }
    if (warnings > 0) {
      return Line.of(Tone.WARNING, "▲ " + Phrases.counted(warnings, "warning"));
    }
    if (!status.settled() || !status.down().isEmpty()) {
      return Line.of(Tone.WARNING, "◐ working");
    }
    if (VerdictProblems.isFailoverAtRisk(status)) {
      return Line.of(Tone.WARNING, "▲ failover at risk");
    }
    int unrestorable = VerdictProblems.of(status).size();
    return unrestorable == 0
        ? Line.of(Tone.GOOD, "✔ healthy")
        : Line.of(Tone.WARNING, "▲ " + Phrases.counted(unrestorable, "VM") + " cannot be restored");
  }

  private static Line quorum(QuorumStatus quorum) {
    String votes = quorum.votes() + " of " + quorum.total() + " votes";
    boolean majority = 2 * quorum.votes() > quorum.total();
    return quorum.held()
        ? Line.of("quorum with " + votes + (majority ? "" : " (" + quorum.reason() + ")"))
        : Line.of(Tone.BAD, votes + ", " + quorum.needed() + " needed");
  }
}
