package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * New definitions.
 *
 * @param file name for positions in findings and reasons
 * @param yaml the whole file
 * @param dryRun check, compare and plan only
 * @param base revision that the caller looked at; refused with {@link ApiError.Kind#CONFLICT} if
 *     another is in force; absent: any
 * @param reason why, in the operator's words
 * @param removeVms the VMs of the section {@code vms} that the file may omit
 */
public record ApplyRequest(
    String file,
    String yaml,
    boolean dryRun,
    Optional<Long> base,
    String reason,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> removeVms) {
  /** The {@code file} of a change to a resource that the user named, as in {@code vm remove}. */
  public static final String EDITED = "<edited>";

  public ApplyRequest {
    removeVms = List.copyOf(removeVms);
  }

  public ApplyRequest(
      String file, String yaml, boolean dryRun, Optional<Long> base, String reason) {
    this(file, yaml, dryRun, base, reason, List.of());
  }
}
