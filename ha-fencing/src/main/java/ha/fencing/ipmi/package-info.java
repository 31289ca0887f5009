/**
 * The built-in fence device {@code ipmi}: an IPMI 2.0 (RMCP+) client that confirms each power-off.
 *
 * <p>It follows the IPMI 2.0 specification, revision 1.1. The retransmission rules are based on
 * measurements.
 */
@NullMarked
package ha.fencing.ipmi;

import org.jspecify.annotations.NullMarked;
