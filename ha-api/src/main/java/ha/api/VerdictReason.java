package ha.api;

import ha.model.NodeName;
import ha.model.message.Code;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/**
 * A fault, a missing check or a piece of advice. VMs with the same cause have equal reasons.
 *
 * @param code that of the status problem, if there is one
 * @param node the server on which the cause lies
 */
public record VerdictReason(Code code, Optional<NodeName> node, String text, List<Fix> fixes) {
  public VerdictReason {
    fixes = List.copyOf(fixes);
  }
}
