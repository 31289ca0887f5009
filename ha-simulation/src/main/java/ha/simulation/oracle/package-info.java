/** Checks the safety rules S1 to S11 of {@code docs/development/simulation.md} after every step. */
@NullMarked
package ha.simulation.oracle;

import org.jspecify.annotations.NullMarked;
