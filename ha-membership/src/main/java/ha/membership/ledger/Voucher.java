package ha.membership.ledger;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.SortedMap;

/**
 * Proof that a leader sent an entry or snapshot to the witness. The witness stores it but cannot
 * forge it. Vouchers are created and verified outside the state machine.
 *
 * @param tags an authentication tag for each possible leader, which only that node and {@code by}
 *     can compute
 */
public record Voucher(NodeName by, SortedMap<NodeName, String> tags) {
  public Voucher {
    tags = FixedMap.copyOf(tags);
  }
}
