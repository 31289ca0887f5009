package ha.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The answer to one question about a VM.
 *
 * @param checked the time (UTC) of the oldest evidence for a yes; otherwise absent
 * @param reasons the faults for a no, or the missing evidence; empty for a yes
 */
public record VerdictAnswer(
    VerdictQuestion question,
    VerdictResult result,
    Optional<Instant> checked,
    List<VerdictReason> reasons) {
  public VerdictAnswer {
    reasons = List.copyOf(reasons);
  }

  public boolean has(VerdictCode code) {
    return reasons.stream().anyMatch(reason -> reason.code().equals(code.code()));
  }

  /** True for a no, unless the configuration lets the VM stay down. */
  public boolean showsFault() {
    return result == VerdictResult.NO && !has(VerdictCode.FAILOVER_EXCLUDED);
  }

  /** The text of the first reason; empty for a yes. */
  public String cause() {
    return reasons.isEmpty() ? "" : reasons.getFirst().text();
  }
}
