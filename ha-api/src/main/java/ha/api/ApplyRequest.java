package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * A request to apply a configuration.
 *
 * @param file the file name to show in source positions
 * @param yaml the whole file
 * @param dryRun true to only check, compare and plan
 * @param base the expected current revision; a mismatch gives {@link ApiError.Kind#CONFLICT}.
 *     Absent to skip this check.
 * @param reason the reason that the user gave
 * @param removeVms the VMs that the file may omit
 * @param allowLoss the names of the other losses that the file may cause, from {@link
 *     ApplyAnswer#losses}
 * @param displace the running VMs that may be stopped for a VM with a higher priority, from the
 *     preview's {@link PlanSummary#leftOff}
 */
public record ApplyRequest(
    String file,
    String yaml,
    boolean dryRun,
    Optional<Long> base,
    String reason,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> removeVms,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> allowLoss,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> displace) {
  /** The {@code file} of a change to a resource that the user named, as in {@code vm remove}. */
  public static final String EDITED = "<edited>";

  public ApplyRequest {
    removeVms = List.copyOf(removeVms);
    allowLoss = List.copyOf(allowLoss);
    displace = List.copyOf(displace);
  }

  public ApplyRequest(
      String file,
      String yaml,
      boolean dryRun,
      Optional<Long> base,
      String reason,
      List<ResourceId> removeVms,
      List<String> allowLoss) {
    this(file, yaml, dryRun, base, reason, removeVms, allowLoss, List.of());
  }

  public ApplyRequest displacing(List<ResourceId> vms) {
    return new ApplyRequest(file, yaml, dryRun, base, reason, removeVms, allowLoss, vms);
  }

  public ApplyRequest(
      String file, String yaml, boolean dryRun, Optional<Long> base, String reason) {
    this(file, yaml, dryRun, base, reason, List.of(), List.of());
  }

  public ApplyRequest asDryRun() {
    return new ApplyRequest(file, yaml, true, base, reason, removeVms, allowLoss, displace);
  }

  public ApplyRequest withYaml(String text) {
    return new ApplyRequest(file, text, dryRun, base, reason, removeVms, allowLoss, displace);
  }
}
