package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The results of a job's steps.
 *
 * @param differentBytes the result of a verification
 * @param measurements the results of a benchmark
 * @param pending the reasons why a running guest has not received a change
 */
public record JobResult(
    Optional<Long> differentBytes,
    List<Measurement> measurements,
    List<SshIdentity> identities,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> pending,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StepFinding> findings) {
  public static final JobResult NONE = new JobResult(Optional.empty(), List.of(), List.of());

  public JobResult {
    measurements = List.copyOf(measurements);
    identities = List.copyOf(identities);
    pending = List.copyOf(pending);
    findings = List.copyOf(findings);
  }

  public JobResult(
      Optional<Long> differentBytes, List<Measurement> measurements, List<SshIdentity> identities) {
    this(differentBytes, measurements, identities, List.of(), List.of());
  }

  public static JobResult ofPending(List<String> reasons) {
    return new JobResult(Optional.empty(), List.of(), List.of(), reasons, List.of());
  }

  public static JobResult of(StepFinding finding) {
    return new JobResult(Optional.empty(), List.of(), List.of(), List.of(), List.of(finding));
  }

  /** In the order in which the steps have reported them. */
  public <T extends StepFinding> List<T> findings(Class<T> type) {
    return findings.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /**
   * The public SSH keys of a node.
   *
   * @param clientKey absent if root can already log in to the other node
   */
  public record SshIdentity(NodeName node, List<String> hostKeys, Optional<String> clientKey) {
    public SshIdentity {
      hostKeys = List.copyOf(hostKeys);
    }
  }

  /** The write patterns of a benchmark. */
  public enum Workload {
    /** 4 KiB at random offsets, one synchronous write at a time, like a database's commits. */
    SYNC_4K,
    /** 4 KiB at random offsets, with 32 writes in flight. */
    RANDOM_4K,
    /** 1 MiB in sequence, with 4 writes in flight. */
    SEQUENTIAL_1M
  }

  /**
   * One workload on one node, in the setup that {@code step} names. Latencies are in microseconds.
   */
  public record Measurement(
      JobAction step,
      NodeName node,
      Workload workload,
      long bytesPerSecond,
      long medianMicros,
      long p99Micros) {}

  public JobResult plus(JobResult more) {
    return new JobResult(
        more.differentBytes.or(() -> differentBytes),
        Stream.concat(measurements.stream(), more.measurements.stream()).toList(),
        Stream.concat(identities.stream(), more.identities.stream()).toList(),
        Stream.concat(pending.stream(), more.pending.stream()).toList(),
        Stream.concat(findings.stream(), more.findings.stream()).toList());
  }
}
