package ha.daemon.api;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.StepReport;
import ha.daemon.api.config.ApplyHandler;
import ha.daemon.api.view.ApiView;
import ha.daemon.api.view.InstanceStates;
import ha.daemon.call.ApiCall;
import ha.daemon.call.CallResult;
import ha.daemon.controller.state.NodeReport;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import ha.storage.job.JobContext;
import ha.storage.job.JobDecision;
import ha.storage.job.JobLeader;
import ha.storage.plan.JobPlanner;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Connects the leader's requests about jobs to the module {@code ha-storage}. */
record JobHandler(ApiView view, ApplyHandler apply) {
  static final List<Endpoint<?, ?>> ENDPOINTS =
      List.of(Endpoints.SUBMIT_JOB, Endpoints.REPORT_STEP, Endpoints.CANCEL_JOB);

  CallResult take(ApiCall call) throws Refusal {
    JobContext context = context();
    JobDecision<?> decision;
    if (call.isTo(Endpoints.SUBMIT_JOB)) {
      decision =
          new JobPlanner(context, call.read(JobSubmission.class), call.author(), apply::diff)
              .decide();
    } else if (call.isTo(Endpoints.CANCEL_JOB)) {
      decision = new JobLeader(context).cancel(call.read(JobCancel.class), call.author());
    } else {
      decision = new JobLeader(context).report(call.read(StepReport.class), call.askedAt());
    }
    boolean configures =
        decision.entries().stream().anyMatch(LedgerEntry.DefinitionsApplied.class::isInstance);
    return decision.entries().isEmpty()
        ? CallResult.answered(decision.answer())
        : new CallResult.ToCommit(decision.entries(), configures, (_, _) -> decision.answer());
  }

  private JobContext context() throws Refusal {
    Definitions definitions = view.whileLeading();
    if (view.format() < Job.FORMAT) {
      throw new Refusal(
          ApiError.Kind.REFUSED,
          RequestError.UPGRADE_REQUIRED,
          "jobs are not supported until every node runs a newer version of the daemon",
          Fix.hactl("upgrade"));
    }
    Set<NodeName> members = view.reports().keySet();
    Set<NodeName> known = new TreeSet<>(view.record().nodes().keySet());
    known.addAll(definitions.nodes().keySet());
    return new JobContext(
        view.at(),
        definitions,
        view.record(),
        members,
        members.stream()
            .filter(node -> view.isHandsOff(node, definitions))
            .collect(Collectors.toSet()),
        known.stream()
            .filter(node ->
                view.standing(node) == Standing.FENCED || view.standing(node) == Standing.LEFT)
            .collect(Collectors.toSet()),
        view.isSettled(),
        (resource, node) ->
            InstanceStates.of(
                view.reports().getOrDefault(node, NodeReport.EMPTY), resource.value()),
        (yaml, author, reason) -> apply.entries(yaml, author, reason, view),
        view.format() >= Build.REPLICA_SAFETY,
        view.format() >= Build.TYPED_VMS,
        view.format() >= Build.SINGLE_FAILURES);
  }
}
