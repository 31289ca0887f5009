/** Compares our scheduler with Pacemaker's on seeded random CIBs. */
@NullMarked
package ha.pacemaker.fuzz;

import org.jspecify.annotations.NullMarked;
