package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import ha.model.yaml.syntax.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What new definitions say and would cause. With errors among the findings nothing is applied,
 * whatever was asked.
 *
 * @param base revision in force before; 0: none
 * @param diff unified, from {@code base} to the new text; empty: no difference
 * @param plan what the cluster does about it
 * @param revision the new one; absent with a dry run, errors or no difference
 * @param cursor where to watch from, if something was committed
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

  public ApplyAnswer(
      long base,
      List<Finding> findings,
      String diff,
      PlanSummary plan,
      Optional<Long> revision,
      Optional<String> cursor) {
    this(base, findings, diff, plan, revision, cursor, List.of(), List.of());
  }

  public ApplyAnswer {
    findings = List.copyOf(findings);
    vms = List.copyOf(vms);
    omittedVms = List.copyOf(omittedVms);
  }

  /** The same with further findings, and the plan that knows of them. */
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

  /** Whether the definitions can be applied. */
  public boolean valid() {
    return findings.stream().noneMatch(f -> f.severity() == Finding.Severity.ERROR);
  }
}
