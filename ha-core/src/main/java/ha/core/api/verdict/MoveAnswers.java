package ha.core.api.verdict;

import ha.api.FenceChecks;
import ha.api.NodeAttributes;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.core.api.status.FenceView;
import ha.core.api.status.ServiceProblems;
import ha.core.api.whatif.PredictedMove;
import ha.core.evacuation.MigrationCheck;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.DeviceTrait;
import ha.model.job.RehearsalResult;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.model.ledger.SelinuxMode;
import ha.model.ledger.ToolEvidence;
import ha.model.message.Coded;
import ha.model.message.Fix;
import ha.model.ownership.LostFlushes;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.HostReport;
import ha.model.vm.VmOperation;
import ha.vm.drill.RehearsalFailed;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers whether a VM can fail over, and whether it can migrate. */
record MoveAnswers(JudgedVm vm, MoveForecast forecast) {
  static final Fix WAIT =
      Fix.hactl("doctor").after("if this lasts for more than a few minutes, run");

  VerdictAnswer failover() {
    AnswerBuilder answer = common(VerdictQuestion.FAILOVER, forecast.failovers());
    vm.node().ifPresent(source -> addFencing(answer, source));
    vm.node().ifPresent(source -> addLostFlushes(answer, source));
    return answer.build();
  }

  /** After a crash of its server, the VM would start without some of its writes. */
  private void addLostFlushes(AnswerBuilder answer, NodeName source) {
    for (LostFlushes report : LostFlushes.on(source, vm.view().record())) {
      if (vm.needs(report.resource())) {
        answer.fault(
            new VerdictReason(
                Coded.of(ServiceProblems.ResourceDegraded.class),
                Optional.of(source),
                report.cause(),
                List.of(Fix.hactl("explain", report.resource()))));
      }
    }
  }

  VerdictAnswer migration() {
    AnswerBuilder answer = common(VerdictQuestion.MIGRATION, forecast.migrations());
    vm.node()
        .ifPresent(source -> {
          vm.predicted(forecast.migrations())
              .flatMap(PredictedMove::target)
              .flatMap(target -> deadLink(vm, target))
              .ifPresent(answer::fault);
          if (Optional.ofNullable(vm.definitions().vms().get(vm.name()))
              .filter(spec -> spec.flag("ssh-setup"))
              .isPresent()) {
            addTool(answer, ToolEvidence.MIGRATION_LOGIN, source, "its login for migrations");
          } else {
            answer.doubt(
                VerdictCode.CHECK_NOT_POSSIBLE.reason(
                    "the cluster tests only the logins for migrations that it has set up",
                    Fix.advice("migrate the VM after each change to SSH or the firewall")));
          }
        });
    return answer.build();
  }

  /** The faults that could make a migration to this target fail, or leave the VM unreachable. */
  static List<VerdictReason> risks(JudgedVm vm, NodeName target) {
    AnswerBuilder answer = new AnswerBuilder(VerdictQuestion.MIGRATION, vm.view().at());
    NetworkAnswer networks = new NetworkAnswer(vm, List.of(target));
    networks.missingOnTargets().forEach(answer::fault);
    // If the VM's own uplink is down, that explains the lost packets.
    if (vm.node().filter(source -> vm.uplinks().isBetter(vm.name(), source, target)).isEmpty()) {
      networks.lostPackets().forEach(answer::fault);
    }
    deadLink(vm, target).ifPresent(answer::fault);
    vm.problems(answer.question(), ProblemEffects.FAULTS, List.of(target)).forEach(answer::fault);
    addRehearsal(answer, vm, target);
    return answer.hasFault() ? answer.build().reasons() : List.of();
  }

  /** A rehearsal ends at its first failure, so the other moves are not verified. */
  private static void addRehearsal(AnswerBuilder answer, JudgedVm vm, NodeName target) {
    for (StatusProblem problem : vm.status().problems()) {
      if (problem.is(RehearsalFailed.class)) {
        RehearsalResult result =
            Rehearsals.completed(vm.definitions(), vm.view().record()).orElseThrow();
        boolean sameMove =
            switch (result.outcome()) {
              case START_FAILED -> true;
              case MIGRATION_FAILED -> answer.question() == VerdictQuestion.MIGRATION;
              case FAILED, PASSED, SKIPPED -> false;
            };
        if (sameMove && result.server().equals(Optional.of(target))) {
          answer.fault(ProblemEffects.reason(problem));
        } else {
          answer.doubt(ProblemEffects.reason(problem));
        }
      }
    }
  }

  private static Optional<VerdictReason> deadLink(JudgedVm vm, NodeName target) {
    return vm.node()
        .flatMap(source -> MigrationCheck.deadLink(vm.view(), vm.resource(), source, target))
        .map(cause ->
            VerdictCode.LIVE_MIGRATION_UNAVAILABLE.reason(cause, Fix.advice("repair the link")));
  }

  private AnswerBuilder common(VerdictQuestion question, Map<ResourceId, PredictedMove> moves) {
    AnswerBuilder answer = new AnswerBuilder(question, vm.view().at());
    if (vm.node().isEmpty()) {
      answer.doubt(VerdictCode.VM_STOPPED.reason("it is not running"));
    } else if (vm.spares().isEmpty()) {
      answer.fault(
          VerdictCode.NO_SPARE_SERVER.reason(
              "no other server is available",
              vm.status().servers().size() < 2
                  ? Fix.hactl("init").after("to add a second server, run")
                  : Fix.advice("start the other server, or end its standby")));
    } else if (!vm.state().managed() || vm.view().isHandsOff(vm.node().get(), vm.definitions())) {
      answer.fault(
          VerdictCode.VM_IN_MAINTENANCE.reason(
              "the cluster does not move it in maintenance mode",
              Fix.advice("end the maintenance mode")));
    } else {
      Optional<PredictedMove> move = vm.predicted(moves);
      addPrediction(answer, move);
      vm.targets(move).forEach(target -> addTarget(answer, target));
      vm.pendingChecks(question, vm.targets(move)).forEach(answer::doubt);
    }
    return answer;
  }

  private void addPrediction(AnswerBuilder answer, Optional<PredictedMove> move) {
    vm.problems(answer.question(), ProblemEffects.FAULTS, vm.targets(move)).forEach(answer::fault);
    if (vm.view()
        .record()
        .operation(vm.name())
        .filter(one -> one instanceof VmOperation.VmMigration running && running.holdsLock())
        .isPresent()) {
      answer.doubt(VerdictCode.CHECK_PENDING.reason("it is migrating"));
      return;
    }
    move.flatMap(PredictedMove::obstacle)
        .ifPresent(obstacle -> {
          vm.problems(answer.question(), ProblemEffects.CAUSES, vm.targets(move))
              .forEach(answer::fault);
          if ((!answer.hasFault() && !forecast.outdated())
              || obstacle.code().equals(VerdictCode.FAILOVER_EXCLUDED.code())) {
            answer.fault(obstacle);
          }
        });
    if (forecast.readiness().isEmpty()) {
      answer.doubt(VerdictCode.FAILOVER_NOT_CHECKED.reason("the leader has no prediction", WAIT));
    } else if (move.isEmpty() || forecast.outdated()) {
      answer.doubt(VerdictCode.CHECK_PENDING.reason(MoveForecast.CHANGED, WAIT));
    }
    // A migration needs the same room as a failover.
    vm.predicted(forecast.failovers()).flatMap(PredictedMove::doubt).ifPresent(answer::doubt);
  }

  private void addTarget(AnswerBuilder answer, NodeName target) {
    NetworkAnswer networks = new NetworkAnswer(vm, List.of(target));
    networks.missingOnTargets().filter(_ -> !answer.hasFault()).forEach(answer::fault);
    addRehearsal(answer, vm, target);
    vm.problems(answer.question(), ProblemEffects.DOUBTS, List.of(target)).forEach(answer::doubt);
    // A lost packet does not show which end is faulty.
    networks.lostPackets().forEach(answer::doubt);
    if (HostReport.needsHostDevice(vm.name(), vm.view().record().attributes().values())) {
      answer.doubt(
          VerdictCode.CHECK_NOT_POSSIBLE.reason(
              vm.name() + " needs a passed-through device, which the cluster cannot check",
              Fix.advice("check that " + target + " has the device")));
    }
    if (GuestDigest.appliesTo(vm.resource().agent())) {
      addTool(answer, ToolEvidence.VM_START, target, "its hypervisor");
    } else {
      answer.doubt(
          VerdictCode.CHECK_NOT_POSSIBLE.reason(
              "the cluster cannot check the VMs of the agent " + vm.resource().agent(),
              Fix.advice("use the agent libvirt or xen")));
    }
    vm.state()
        .vm()
        .flatMap(ResourceStatus.VmStatus::replication)
        .ifPresent(replication -> {
          if (replication.state() != ResourceStatus.Redundancy.IN_SYNC) {
            answer.doubt(
                VerdictCode.FAILOVER_NOT_CHECKED.reason(
                    "the replicas are not known to be in sync", Fix.hactl("drbd", "status")));
          }
          addTool(answer, ToolEvidence.DRBD_TOOLS, target, "drbdadm");
          addSelinux(answer, target);
        });
  }

  /** A migration needs no fence-peer handler. */
  private void addSelinux(AnswerBuilder answer, NodeName target) {
    ClusterRecord record = vm.view().record();
    if (answer.question() == VerdictQuestion.FAILOVER
        && SelinuxMode.awaitsRehearsal(
            target, record, Rehearsals.completed(vm.definitions(), record))) {
      answer.doubt(
          VerdictCode.SELINUX_NOT_VERIFIED.reason(
              target,
              target + " enforces SELinux, which may block DRBD's fence-peer handler",
              Rehearsals.RUN));
    }
  }

  private void addTool(AnswerBuilder answer, ToolEvidence tool, NodeName node, String subject) {
    answer.recentEvidence(
        tool.checkedAt(node, vm.view().record()),
        VerdictCode.CHECK_PENDING.reason(
            node, node + " has not checked " + subject + " recently", WAIT));
  }

  /** The last check of a watchdog can be an hour old. */
  private boolean works(FenceChecks.Check check, NodeName node) {
    return check.state() == NodeStatus.CheckState.OK
        && (!DeviceTrait.WATCHDOG.appliesTo(check.agent())
            || vm.view()
                .record()
                .attributes()
                .getOrDefault(node, Collections.emptySortedMap())
                .containsKey(NodeAttributes.WATCHDOG_TIMEOUT));
  }

  /**
   * One other server must have reached all devices of one level. A failover uses the first such
   * level, so that one must have been seen to work.
   */
  private void addFencing(AnswerBuilder answer, NodeName source) {
    List<FenceChecks.Check> checks =
        new FenceView(vm.view(), vm.definitions()).checks(source).checks();
    List<List<FenceChecks.Check>> working =
        checks.stream()
            .collect(
                Collectors.groupingBy(
                    check -> Map.entry(check.by(), check.level()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values()
            .stream()
            .filter(level -> level.stream().allMatch(check -> works(check, source)))
            .toList();
    working.stream()
        .limit(1)
        .flatMap(List::stream)
        .filter(check -> !check.proof().isSufficient())
        .forEach(check ->
            answer.doubt(
                VerdictCode.FENCING_NOT_TESTED.reason(
                    source,
                    "the fence device %s has never stopped %s while it was running"
                        .formatted(check.device(), source),
                    Fix.hactl("patch", source)
                        .after("to test it while the VMs keep running, run"))));
    Optional<Instant> checked =
        working.stream()
            .flatMap(level ->
                level.stream()
                    .flatMap(check -> check.at().stream())
                    .min(Comparator.naturalOrder())
                    .stream())
            .max(Comparator.naturalOrder());
    answer.evidence(
        checked,
        checks.isEmpty()
            ? VerdictCode.CHECK_NOT_POSSIBLE.reason(
                source,
                source + " has no fence device",
                Fix.hactl("config", "edit").after("add one"))
            : VerdictCode.CHECK_PENDING.reason(
                source,
                "the fencing of " + source + " has not passed its check",
                Fix.hactl("fence", "test", source)));
  }
}
