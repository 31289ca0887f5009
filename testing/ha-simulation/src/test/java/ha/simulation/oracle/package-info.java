/** Tests of the package of the same name. */
@NullMarked
package ha.simulation.oracle;

import org.jspecify.annotations.NullMarked;
