/** Checks the rules of {@code docs/concepts/safety-rules.md} after every step. */
@NullMarked
package ha.simulation.oracle;

import org.jspecify.annotations.NullMarked;
