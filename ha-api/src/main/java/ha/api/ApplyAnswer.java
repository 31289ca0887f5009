package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.Phrases;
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
 * @param losses the losses that the request does not permit. The file is refused unless this is
 *     empty. Absent if the leader runs version 1.2.0, which finds no losses.
 * @param kept present if a rollback does not restore the whole revision
 */
public record ApplyAnswer(
    long base,
    List<Finding> findings,
    String diff,
    PlanSummary plan,
    Optional<Long> revision,
    Optional<String> cursor,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmPreview> vms,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<ConfigLoss>> losses,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<KeptSections> kept) {
  /**
   * The parts of the current configuration that a rollback keeps.
   *
   * @param sections among {@code backup}, {@code alerts} and {@code access}
   * @param yaml the configuration that the rollback applies
   */
  public record KeptSections(List<String> sections, String yaml) {
    public KeptSections {
      sections = List.copyOf(sections);
    }

    public String text() {
      return "the rollback keeps "
          + Phrases.all(
              sections.stream()
                  .map(name ->
                      name.equals("access")
                          ? "the withdrawal of roles in 'access'"
                          : "the current '" + name + "' settings")
                  .toList());
    }
  }

  /** {@code edited} is false if the active configuration already asks for these changes. */
  public record VmPreview(ResourceId name, List<String> changes, boolean edited) {
    public VmPreview {
      changes = List.copyOf(changes);
    }
  }

  public ApplyAnswer {
    findings = List.copyOf(findings);
    vms = List.copyOf(vms);
    losses = losses.map(List::copyOf);
  }

  /** The answer to a request that is no rollback. */
  public ApplyAnswer(
      long base,
      List<Finding> findings,
      String diff,
      PlanSummary plan,
      Optional<Long> revision,
      Optional<String> cursor,
      List<VmPreview> vms,
      List<ConfigLoss> losses) {
    this(base, findings, diff, plan, revision, cursor, vms, Optional.of(losses), Optional.empty());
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
        losses,
        kept);
  }

  /** True if the configuration has no errors. */
  public boolean valid() {
    return findings.stream().noneMatch(f -> f.severity() == Finding.Severity.ERROR);
  }
}
