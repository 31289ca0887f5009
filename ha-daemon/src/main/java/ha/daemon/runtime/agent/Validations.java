package ha.daemon.runtime.agent;

import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.agents.executor.Executor;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.model.NodeName;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.model.vm.StartObstacle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the agents' validations to check whether resources could run on this node. */
record Validations(Executor executor, NodeName node) {
  private static final int AT_ONCE = 8;

  /** After this timeout, the result of a validation is unknown. */
  private static final Duration TIMEOUT = Duration.ofMillis(2500);

  List<Lack> lacks(NodeNeeds needs, VmChecks.CheckRound vms) {
    // Platform threads: a hanging read of a secret file would block a virtual thread's carrier.
    ExecutorService threads =
        Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofPlatform().daemon().name("validation-", 0).factory());
    try {
      List<Callable<List<Lack>>> all =
          needs.needs().stream()
              .<Callable<List<Lack>>>map(need -> () -> lacks(need, validate(need), vms))
              .toList();
      List<Future<List<Lack>>> results =
          threads.invokeAll(all, needs.timeLimit().toMillis(), TimeUnit.MILLISECONDS);
      List<Lack> lacks = new ArrayList<>();
      for (int i = 0; i < results.size(); i++) {
        Need need = needs.needs().get(i);
        if (results.get(i).state() == Future.State.SUCCESS) {
          lacks.addAll(results.get(i).resultNow());
        } else if (VmChecks.isVm(need)) {
          lacks.add(Lack.of(need.resource(), StartObstacle.unchecked("the check timed out")));
        }
      }
      return List.copyOf(lacks);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    } finally {
      threads.shutdownNow();
    }
  }

  /** The agent's objection, or else the findings of the host check. */
  static List<Lack> lacks(Need need, AgentResult result, VmChecks.CheckRound vms)
      throws InterruptedException {
    Optional<Lack> lack = lack(need, result);
    return lack.isPresent() ? List.of(lack.get()) : vms.lacks(need);
  }

  AgentResult validate(Need need) throws InterruptedException {
    return executor.validate(
        new PlannedAction.Operation(
            need.resource(),
            need.resource(),
            need.agent(),
            Operation.VALIDATE.wireName(),
            node,
            Duration.ZERO,
            TIMEOUT,
            false,
            OcfExitCode.OK,
            need.parameters(),
            new TreeMap<>(),
            need.environment(),
            Optional.empty(),
            Optional.empty(),
            0,
            false,
            Reason.of("validation", "checking this node's prerequisites")));
  }

  private static Optional<Lack> lack(Need need, AgentResult result) {
    boolean prevents = result instanceof AgentResult.Failed failed && prevents(failed.kind());
    boolean doubtful = result instanceof AgentResult.Ok ok && ok.degraded();
    return prevents || doubtful
        ? Optional.of(new Lack(need.resource(), prevents, result.reason()))
        : Optional.empty();
  }

  private static boolean prevents(AgentResult.Kind kind) {
    return switch (kind) {
      case NOT_INSTALLED, INVALID_PARAMETER, INSUFFICIENT_PRIVILEGE, NOT_CONFIGURED -> true;
      case GENERIC, UNIMPLEMENTED, PROMOTED -> false;
    };
  }
}
