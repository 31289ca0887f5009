package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Standing;
import ha.model.snapshot.TicketState;
import ha.model.vm.VmOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The public JSON shape of a {@link ClusterSituation}. It declares each field explicitly,
 * independent of the internal record structure.
 */
public record SituationAnswer(
    Instant at, long revision, Definitions definitions, Cluster snapshot) {
  /** The cluster at that moment. */
  public record Cluster(
      boolean quorate,
      SortedMap<NodeName, Node> nodes,
      SortedMap<String, TicketState> tickets,
      List<Definitions> formerConfigurations,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmOperation> operations) {}

  /** The state of a node. */
  public record Node(
      NodeName name,
      Standing standing,
      SortedMap<String, String> attributes,
      List<Operation> history,
      List<FailureCount> failures,
      boolean fenceWanted) {}

  /** One operation in a node's history; {@link ha.model.snapshot.OperationRecord} explains each. */
  public record Operation(
      ResourceId resource,
      AgentRef agent,
      String operation,
      Duration interval,
      int callId,
      Status status,
      int exitCode,
      int expectedExitCode,
      String exitReason,
      Optional<Instant> lastRun,
      Optional<Instant> lastChange,
      Optional<Duration> executionTime,
      Optional<NodeName> migrationSource,
      Optional<NodeName> migrationTarget,
      String parametersDigest,
      String restartDigest,
      Optional<List<String>> restartParameters,
      String openDigest,
      List<String> secretParameters,
      boolean lastFailure,
      Optional<Instant> lockedSince,
      Optional<ResourceId> container) {}

  public static SituationAnswer of(ClusterSituation situation) {
    return Json.read(Json.bytes(situation), SituationAnswer.class);
  }

  public ClusterSituation situation() {
    return Json.read(Json.bytes(this), ClusterSituation.class);
  }
}
