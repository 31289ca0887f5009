package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.yaml.syntax.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A human-readable preview of a change.
 *
 * @param steps in an order in which they may happen; empty: nothing changes
 * @param downtime estimate for each resource that will be interrupted, longest first
 * @param risks what may go wrong or be lost, most serious first; empty: none known
 * @param failures resources that are predicted not to run, each with the reason; empty: none
 * @param warnings node failures that the services would no longer survive; they need no
 *     confirmation
 * @param leftOff the running VMs that stay off afterward, except those that a stop names; each is
 *     also a risk
 */
public record PlanSummary(
    List<Step> steps,
    List<Downtime> downtime,
    List<String> risks,
    List<String> failures,
    List<String> warnings,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmLeftOff> leftOff) {
  public static final PlanSummary EMPTY = new PlanSummary(List.of(), List.of(), List.of());

  public PlanSummary {
    steps = List.copyOf(steps);
    downtime = List.copyOf(downtime);
    risks = List.copyOf(risks);
    failures = List.copyOf(failures);
    warnings = List.copyOf(warnings);
    leftOff = List.copyOf(leftOff);
  }

  /** A summary without warnings. */
  public PlanSummary(
      List<Step> steps, List<Downtime> downtime, List<String> risks, List<String> failures) {
    this(steps, downtime, risks, failures, List.of());
  }

  /** A summary that leaves no VM off. */
  public PlanSummary(
      List<Step> steps,
      List<Downtime> downtime,
      List<String> risks,
      List<String> failures,
      List<String> warnings) {
    this(steps, downtime, risks, failures, warnings, List.of());
  }

  public PlanSummary withWarnings(List<String> texts) {
    return new PlanSummary(steps, downtime, risks, failures, texts, leftOff);
  }

  /** A summary that predicts no failure. */
  public PlanSummary(List<Step> steps, List<Downtime> downtime, List<String> risks) {
    this(steps, downtime, risks, List.of());
  }

  /** A copy with additional predicted failures. */
  public PlanSummary withFailures(List<String> more) {
    return new PlanSummary(
        steps,
        downtime,
        risks,
        Stream.concat(failures.stream(), more.stream()).toList(),
        warnings,
        leftOff);
  }

  /** A copy with additional risks at the start of the list. */
  public PlanSummary with(List<String> more) {
    return new PlanSummary(
        steps,
        downtime,
        Stream.concat(more.stream(), risks.stream()).toList(),
        failures,
        warnings,
        leftOff);
  }

  /** A copy without the risks that these findings already report. */
  public PlanSummary without(List<Finding> told) {
    List<String> messages = told.stream().map(Finding::message).toList();
    return new PlanSummary(
        steps,
        downtime,
        risks.stream().filter(risk -> !messages.contains(risk)).toList(),
        failures,
        warnings,
        leftOff);
  }

  /** The VMs that would be stopped for one with a higher priority. */
  public List<ResourceId> displaced() {
    return leftOff.stream().filter(VmLeftOff::displaced).map(VmLeftOff::vm).toList();
  }

  /**
   * A running VM that a change shuts down.
   *
   * @param displaced true if it makes room for a VM with a higher priority
   */
  public record VmLeftOff(ResourceId vm, String reason, boolean displaced) {
    public String text() {
      return vm + " shuts down and stays off" + (reason.isEmpty() ? "" : ": " + reason);
    }
  }

  /**
   * One planned action.
   *
   * @param action a verb: {@code start}, {@code stop}, {@code move}, {@code migrate}, {@code fence}
   * @param subject the resource or node it is done to
   * @param reason why, one sentence
   * @param effect for a VM, what its guest experiences
   */
  public record Step(
      String action,
      String subject,
      Optional<NodeName> from,
      Optional<NodeName> to,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> effect) {
    /** A step that is not about a VM. */
    public Step(
        String action,
        String subject,
        Optional<NodeName> from,
        Optional<NodeName> to,
        String reason) {
      this(action, subject, from, to, reason, Optional.empty());
    }
  }

  /** The expected downtime of a resource, estimated from its history; zero if unknown. */
  public record Downtime(ResourceId resource, Duration estimate) {}
}
