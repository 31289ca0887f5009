/** Tests the durability of the replicated log's files. */
@NullMarked
package ha.membership.ledger;

import org.jspecify.annotations.NullMarked;
