package ha.membership.ledger;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.SortedMap;

/**
 * A leader's word that it gave an entry, or a snapshot, to the witness. The witness keeps it and
 * can make none; it is made and checked at the edges, and means nothing here.
 *
 * @param tags for each node that may lead, one that only it and {@code by} can compute
 */
public record Voucher(NodeName by, SortedMap<NodeName, String> tags) {
  public Voucher {
    tags = FixedMap.copyOf(tags);
  }
}
