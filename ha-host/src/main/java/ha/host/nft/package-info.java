/** The commands of nftables. */
@NullMarked
package ha.host.nft;

import org.jspecify.annotations.NullMarked;
