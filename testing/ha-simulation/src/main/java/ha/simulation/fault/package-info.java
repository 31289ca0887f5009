/**
 * Random faults and administrator actions. The whole schedule is generated from the seed before the
 * run starts, so that it can be shrunk to the faults that cause a violation.
 */
@NullMarked
package ha.simulation.fault;

import org.jspecify.annotations.NullMarked;
