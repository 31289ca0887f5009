package ha.vm.reboot;

import ha.api.StatusProblem;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.job.PatchDetail;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A patch job has failed. Its servers keep that as an attribute, because scheduled jobs soon
 * displace it from the list of jobs.
 *
 * @param servers those that the job has not finished
 */
public record PatchFailed(long job, List<NodeName> servers, String cause) implements ProblemKind {
  private static final String ATTRIBUTE = LastingAttributes.named("#patch-failed");
  private static final int MAX_CAUSE = 600;

  /** The value of the attribute. */
  record StoredPatchFailure(long job, String cause) {}

  @Override
  public Message message() {
    return Message.of(
            "patch job %d has failed, and did not finish %s: %s"
                .formatted(job, Phrases.all(servers), cause))
        .fixes(
            Fix.advice("fix the cause, and repeat hactl patch for " + Phrases.all(servers)),
            Fix.hactl("cleanup").after("to dismiss this warning, run"))
        .subject(Long.toString(job));
  }

  public static List<StatusProblem> find(ClusterRecord record, Definitions definitions) {
    Map<StoredPatchFailure, List<NodeName>> failures = new LinkedHashMap<>();
    for (NodeName node : definitions.nodes().keySet()) {
      stored(record, node)
          .ifPresent(one -> failures.computeIfAbsent(one, _ -> new ArrayList<>()).add(node));
    }
    return failures.entrySet().stream()
        .map(one -> new PatchFailed(one.getKey().job(), one.getValue(), one.getKey().cause()))
        .map(kind -> StatusProblem.of(Problem.Severity.WARNING, kind))
        .toList();
  }

  /** The entries that end the warning for these nodes. */
  public static List<LedgerEntry> clear(
      ClusterRecord record, Collection<NodeName> nodes, Instant at, String author) {
    return nodes.stream()
        .filter(node -> stored(record, node).isPresent())
        .<LedgerEntry>map(
            node -> new LedgerEntry.AttributeChanged(at, node, ATTRIBUTE, Optional.empty(), author))
        .toList();
  }

  static List<LedgerEntry> recordResult(LeaderStep end) {
    Job job = end.job();
    Instant at = end.context().at();
    PatchDetail patch = PatchDetail.of(job.plan()).orElseThrow();
    List<NodeName> nodes = patch.nodes();
    // The last server is finished only when the VMs have returned.
    int finished =
        job.state() == JobState.DONE
            ? nodes.size()
            : Math.min(PatchGate.rebooted(job).size(), nodes.size() - 1);
    List<LedgerEntry> entries =
        new ArrayList<>(
            clear(end.context().record(), nodes.subList(0, finished), at, job.author()));
    // A replacement is not repeated with hactl patch.
    if (job.state() == JobState.FAILED && patch.mode() != PatchDetail.PatchMode.RETIRE) {
      String cause = job.cause().substring(0, Math.min(job.cause().length(), MAX_CAUSE));
      Optional<String> value = Optional.of(Json.text(new StoredPatchFailure(job.id(), cause)));
      for (NodeName node : nodes.subList(finished, nodes.size())) {
        entries.add(new LedgerEntry.AttributeChanged(at, node, ATTRIBUTE, value, job.author()));
      }
    }
    return entries;
  }

  private static Optional<StoredPatchFailure> stored(ClusterRecord record, NodeName node) {
    try {
      return Optional.ofNullable(record.attributes().get(node))
          .map(all -> all.get(ATTRIBUTE))
          .map(value -> Json.read(value, StoredPatchFailure.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // An agent can set any attribute.
    }
  }
}
