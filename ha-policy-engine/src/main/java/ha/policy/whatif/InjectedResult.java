package ha.policy.whatif;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Definitions;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Answer;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.OperationRecord.Timing;
import ha.policy.options.OptionValues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a simulated operation result into a history entry. */
record InjectedResult(
    Injection.Result result, Primitive definition, Duration interval, Score weight) {
  private static final String MONITOR = "monitor";

  /** If the resource is unknown, adds it to {@code unknown} and returns empty. */
  static Optional<InjectedResult> of(
      Definitions definitions, Injection.Result result, List<UnknownName> unknown) {
    Map<ResourceId, Primitive> primitives = new LinkedHashMap<>();
    definitions.primitives().forEach(primitive -> primitives.put(primitive.id(), primitive));
    Optional<Primitive> found =
        Optional.ofNullable(primitives.get(result.resource()))
            .or(() ->
                Optional.ofNullable(primitives.get(new ResourceId(result.resource().base()))));
    if (found.isEmpty()) {
      List<String> known = primitives.keySet().stream().map(ResourceId::value).toList();
      unknown.add(new UnknownName("resource", result.resource().value(), known));
    }
    Score weight = weight(definitions, result.operation());
    return found.map(p -> new InjectedResult(result, p, interval(result, p), weight));
  }

  /** The amount that one failure adds to the fail count. */
  private static Score weight(Definitions definitions, String operation) {
    boolean fatal =
        OptionValues.flag(
            definitions.clusterOption(OptionNames.Cluster.START_FAILURE_IS_FATAL).orElse("true"),
            true);
    boolean forGood = operation.equals("stop") || (operation.equals("start") && fatal);
    return forGood ? Score.INFINITY : Score.of(1);
  }

  private static Duration interval(Injection.Result result, Primitive definition) {
    return result
        .interval()
        .orElseGet(() ->
            definition.operations().stream()
                .filter(op -> op.name().equals(result.operation()) && !op.interval().isZero())
                .map(OperationDefinition::interval)
                .findFirst()
                .orElse(Duration.ZERO));
  }

  /** Appends the result to the history, and updates the fail count if it is a failure. */
  NodeState addedTo(NodeState state, Instant now) {
    ResourceId instance = instance(state);
    List<OperationRecord> history = new ArrayList<>(state.history());
    int callId = history.stream().mapToInt(OperationRecord::callId).max().orElse(0) + 1;
    int expected = expected(state, instance);
    history.removeIf(old ->
        old.resource().equals(instance)
            && old.operation().equals(result.operation())
            && old.interval().equals(interval));
    history.add(
        new OperationRecord(
            new OperationKey(instance, result.operation(), interval),
            definition.agent(),
            Math.max(callId, 1),
            new Answer(Status.DONE, result.exitCode(), expected, "imagined"),
            Timing.of(Optional.of(now), Optional.empty())));
    boolean failed = result.exitCode() != expected && result.exitCode() != OcfExitCode.OK;
    return WhatIf.with(state, history, failed ? counted(state.failures(), now) : state.failures());
  }

  /** Resolves a cloned resource's name to the instance in the node's history. */
  private ResourceId instance(NodeState state) {
    if (!result.resource().equals(definition.id())) {
      return result.resource();
    }
    return state.history().stream()
        .map(OperationRecord::resource)
        .filter(r -> r.equals(definition.id()) || r.base().equals(definition.id().value()))
        .findFirst()
        .orElse(definition.id());
  }

  /** A probe expects "not running". A recurring monitor expects the previous role. */
  private int expected(NodeState state, ResourceId instance) {
    if (!result.operation().equals(MONITOR)) {
      return OcfExitCode.OK;
    }
    if (interval.isZero()) {
      return OcfExitCode.NOT_RUNNING;
    }
    boolean promoted =
        state.history().stream()
            .filter(old -> old.resource().equals(instance))
            .anyMatch(old -> old.operation().equals("promote") && old.exitCode() == OcfExitCode.OK);
    return promoted ? OcfExitCode.RUNNING_PROMOTED : OcfExitCode.OK;
  }

  private List<FailureCount> counted(List<FailureCount> failures, Instant now) {
    ResourceId resource = new ResourceId(definition.id().base());
    List<FailureCount> all = new ArrayList<>(failures);
    Optional<FailureCount> before =
        all.stream()
            .filter(f ->
                f.resource().equals(resource)
                    && f.operation().equals(result.operation())
                    && f.interval().equals(interval))
            .findFirst();
    before.ifPresent(all::remove);
    Score count = before.map(FailureCount::count).orElse(Score.ZERO).plus(weight);
    all.add(new FailureCount(resource, result.operation(), interval, count, now));
    return all;
  }
}
