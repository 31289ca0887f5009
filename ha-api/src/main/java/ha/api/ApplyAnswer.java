package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import ha.model.yaml.syntax.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of checking or applying a configuration. Nothing is applied if the findings include an
 * error.
 *
 * @param base the previous revision, or 0 if there was none
 * @param diff a unified diff from {@code base} to the new text; empty if nothing changes
 * @param plan the resulting cluster actions
 * @param revision the new revision; absent for a dry run, after errors, or if nothing changes
 * @param cursor the position from which to follow the progress, if a change was committed
 * @param vms the VMs that jobs will create or change
 * @param omittedVms the file is refused unless {@link ApplyRequest#removeVms} also names these
 */
public record ApplyAnswer(
    long base,
    List<Finding> findings,
    String diff,
    PlanSummary plan,
    Optional<Long> revision,
    Optional<String> cursor,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmPreview> vms,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> omittedVms) {
  /** {@code edited} is false if the active configuration already asks for these changes. */
  public record VmPreview(ResourceId name, List<String> changes, boolean edited) {
    public VmPreview {
      changes = List.copyOf(changes);
    }
  }

  public ApplyAnswer {
    findings = List.copyOf(findings);
    vms = List.copyOf(vms);
    omittedVms = List.copyOf(omittedVms);
  }

  /** A copy with additional findings, and with a plan that takes them into account. */
  public ApplyAnswer with(List<Finding> moreFindings, PlanSummary knowing) {
    return new ApplyAnswer(
        base,
        Stream.concat(findings.stream(), moreFindings.stream()).toList(),
        diff,
        knowing,
        revision,
        cursor,
        vms,
        omittedVms);
  }

  /** True if the configuration has no errors. */
  public boolean valid() {
    return findings.stream().noneMatch(f -> f.severity() == Finding.Severity.ERROR);
  }
}
