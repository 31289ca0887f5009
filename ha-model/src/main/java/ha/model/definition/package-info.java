/**
 * The configuration as records: nodes, resources, constraints and fence devices, and the
 * dependencies that their parameters imply.
 *
 * <p>The records are independent of the source syntax, which is YAML or an imported Pacemaker CIB.
 * Each keeps its position in the source file, so that messages can refer to it.
 */
@NullMarked
package ha.model.definition;

import org.jspecify.annotations.NullMarked;
