/**
 * Which detection is in force: what a cluster remembers of its silences, and what follows from that
 * within the bounds of the definitions. Pure; the agreement measures, the ledger keeps.
 */
@NullMarked
package ha.model.detection;

import org.jspecify.annotations.NullMarked;
