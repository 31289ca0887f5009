package ha.core.api.view;

import ha.agents.guest.ConfiguredVm;
import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Downtime;
import ha.api.PlanSummary.Step;
import ha.api.PlanSummary.VmLeftOff;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.state.LeaderView;
import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.key.Spelling;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts plans to API summaries. */
public final class PlanSummaries {
  private static final Set<String> INTERRUPTING = Set.of("stop", "start");
  private static final Set<String> DEPENDENCIES = Set.of("colocation", "group", "order");

  private PlanSummaries() {}

  /** The plan that would result from {@code entries}. Nothing is recorded. */
  public static Plan planAfter(
      List<LedgerEntry> entries, Definitions definitions, ApiView situation, Decider decider) {
    return inputsAfter(entries, definitions, situation).decide(decider);
  }

  /** The scheduler's input if {@code entries} were recorded. */
  public static PlanInputs inputsAfter(
      List<LedgerEntry> entries, Definitions definitions, ApiView situation) {
    ClusterRecord record = situation.record();
    for (LedgerEntry entry : entries) {
      record = record.apply(record.position(), entry);
    }
    LeaderView leading = situation.leading().orElseThrow();
    return PlanInputs.of(definitions, record, leading, situation.at());
  }

  public static PlanSummary of(Plan plan, ApiView situation) {
    return of(plan, situation, Optional.empty());
  }

  /** {@code request} is the cause of the plan. */
  public static PlanSummary of(Plan plan, ApiView situation, Optional<Order> request) {
    List<Step> steps = new ArrayList<>();
    List<Downtime> downtime = new ArrayList<>();
    for (PlannedAction action : plan.actions()) {
      if (action instanceof PlannedAction.Fence f) {
        steps.add(
            new Step(
                "fence", f.node().value(), Optional.empty(), Optional.empty(), f.reason().text()));
      }
    }
    Set<ResourceId> handedOver = volumesOfMigratingVms(plan, situation);
    List<ResourceId> vms =
        situation.definitions().map(ConfiguredVm::all).orElse(List.of()).stream()
            .map(ConfiguredVm::name)
            .toList();
    boolean restarts = request.filter(Order.RestartOrder.class::isInstance).isPresent();
    for (Decision planned : PlanSequence.of(plan)) {
      Decision d = restarts ? asRestart(planned, situation.plan()) : planned;
      if (d.kind() == Decision.Kind.STAY || d.kind() == Decision.Kind.REMAIN_STOPPED) {
        continue;
      }
      boolean follows = handedOver.contains(new ResourceId(d.resource().base()));
      boolean unused = follows && d.kind() == Decision.Kind.DEMOTE;
      String reason = d.reasons().isEmpty() ? "" : d.reasons().getFirst().text();
      if (unused || (follows && d.kind() == Decision.Kind.PROMOTE)) {
        reason =
            unused ? "its VM has left" : "its VM needs the disk on both nodes while it migrates";
      }
      steps.add(
          new Step(
              Spelling.of(d.kind()),
              d.resource().value(),
              d.from(),
              d.to(),
              reason,
              Optional.of(d.resource())
                  .filter(vms::contains)
                  .map(vm -> vm + " " + effect(d, request))));
      if (interrupts(d.kind()) && !unused) {
        downtime.add(new Downtime(d.resource(), asLastTime(d, situation)));
      }
    }
    downtime.sort(Comparator.comparing(Downtime::estimate).reversed());
    List<Decision> stopped = StoppedVms.by(plan, situation, request);
    List<VmLeftOff> leftOff = stopped.stream().map(StoppedVms::described).toList();
    List<String> risks = risks(plan);
    risks.removeAll(risks(situation.plan())); // This change does not cause existing risks.
    risks.addAll(0, leftOff.stream().map(VmLeftOff::text).toList());
    return new PlanSummary(
        steps, downtime, risks, newFailures(plan, stopped, situation), List.of(), leftOff);
  }

  private static List<String> newFailures(Plan plan, List<Decision> stopped, ApiView situation) {
    Set<ResourceId> vms = StoppedVms.names(situation);
    List<Problem> before = failures(situation.plan(), vms);
    Set<String> known = before.stream().map(Problem::text).collect(Collectors.toSet());
    // The text for a VM changes with the free memory.
    Set<ResourceId> listed =
        before.stream()
            .filter(problem -> problem.severity() != Problem.Severity.ERROR)
            .map(problem -> problem.resource().orElseThrow())
            .filter(vms::contains)
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> failures = new ArrayList<>();
    for (Decision vm : stopped) {
      if (!StoppedVms.isRequested(vm)) {
        failures.add(StoppedVms.described(vm).text());
        listed.add(vm.resource());
      }
    }
    failures(plan, vms).stream()
        .filter(problem -> !listed.contains(problem.resource().orElseThrow()))
        .map(Problem::text)
        .filter(text -> !known.contains(text))
        .forEach(failures::add);
    return failures;
  }

  /** The first plan of a restart has only its stops. */
  private static Decision asRestart(Decision d, Plan current) {
    return d.kind() == Decision.Kind.STOP
            && current.decisions().stream()
                .noneMatch(
                    old -> old.kind() == Decision.Kind.STOP && old.resource().equals(d.resource()))
        ? new Decision(
            d.resource(),
            d.base(),
            Decision.Kind.RESTART,
            d.from(),
            Optional.empty(),
            d.activeOn(),
            d.blocked(),
            List.of(),
            d.nodes())
        : d;
  }

  private static String effect(Decision vm, Optional<Order> request) {
    String to = vm.to().map(node -> " on " + node).orElse("");
    boolean forced =
        request
            .filter(order ->
                switch (order) {
                  case Order.TargetRoleOrder stop ->
                      stop.force().orElse(false) && stop.resource().equals(vm.resource());
                  case Order.FenceOrder fence -> vm.activeOn().contains(fence.node());
                  case Order _ -> false;
                })
            .isPresent();
    String end = forced ? "is powered off without a shutdown" : "shuts down";
    return switch (vm.kind()) {
      case MIGRATE -> "moves to " + vm.to().orElseThrow() + " and keeps running";
      case START -> "boots" + to;
      case STOP -> end + " and stays off";
      case RESTART, MOVE -> end + " and boots again" + to;
      case RECOVER -> to.isEmpty() ? "has failed and stays off" : "has failed and boots again" + to;
      case STAY, REMAIN_STOPPED, PROMOTE, DEMOTE, RE_PROMOTE, RELOAD -> "is not interrupted";
    };
  }

  /** The source's replica of such a volume is demoted only after its only user has left. */
  private static Set<ResourceId> volumesOfMigratingVms(Plan plan, ApiView situation) {
    Set<ResourceId> migrating =
        plan.decisions().stream()
            .filter(d -> d.kind() == Decision.Kind.MIGRATE)
            .map(Decision::resource)
            .collect(Collectors.toSet());
    return situation.definitions().stream()
        .flatMap(definitions -> MigrationVolumes.of(definitions).entrySet().stream())
        .filter(vmOfVolume -> migrating.contains(vmOfVolume.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Problems that keep a resource from running. Waiting for another resource is one only for a VM,
   * because every VM depends on its disk.
   */
  private static List<Problem> failures(Plan plan, Set<ResourceId> vms) {
    Set<ResourceId> homeless =
        plan.decisions().stream()
            .filter(d -> d.kind() == Decision.Kind.STOP || d.kind() == Decision.Kind.REMAIN_STOPPED)
            .filter(d -> vms.contains(d.resource()) || !dependsOnOthers(d))
            .map(Decision::resource)
            .collect(Collectors.toSet());
    return plan.problems().stream()
        .filter(p -> p.resource().isPresent())
        .filter(p ->
            p.severity() == Problem.Severity.ERROR
                || (p.node().isEmpty() && homeless.contains(p.resource().orElseThrow())))
        .toList();
  }

  private static boolean dependsOnOthers(Decision decision) {
    return Stream.concat(
            decision.reasons().stream(),
            decision.nodes().stream().flatMap(node -> node.contributions().stream()))
        .anyMatch(reason -> DEPENDENCIES.contains(reason.rule()));
  }

  private static List<String> risks(Plan plan) {
    List<String> risks = new ArrayList<>();
    for (PlannedAction action : plan.actions()) {
      if (action instanceof PlannedAction.Fence f) {
        risks.add(f.node() + " is powered off, which interrupts the resources that run there");
      }
    }
    for (Problem p : plan.problems()) {
      if (p.severity() == Problem.Severity.ERROR) {
        risks.add(p.text());
      }
    }
    return risks;
  }

  /** Estimates downtime from the last stop and start on any node. Zero for a stop or if unknown. */
  private static Duration asLastTime(Decision decision, ApiView situation) {
    if (decision.kind() == Decision.Kind.STOP) {
      return Duration.ZERO;
    }
    SortedMap<String, Duration> took = new TreeMap<>();
    situation.reports().values().stream()
        .flatMap(report -> report.history().stream())
        .filter(op -> op.resource().base().equals(decision.resource().base()))
        .filter(op -> INTERRUPTING.contains(op.operation()))
        .forEach(op ->
            op.timing()
                .executionTime()
                .ifPresent(time -> took.merge(op.operation(), time, Durations::max)));
    return took.values().stream().reduce(Duration.ZERO, Duration::plus);
  }

  private static boolean interrupts(Decision.Kind kind) {
    return switch (kind) {
      case RESTART, RECOVER, MOVE, STOP, DEMOTE, RE_PROMOTE -> true;
      case STAY, REMAIN_STOPPED, START, MIGRATE, PROMOTE, RELOAD -> false;
    };
  }
}
