/**
 * Reads and writes the operator's YAML files, the definitions and each node's {@code had.yaml},
 * with the position of every mistake.
 */
@NullMarked
package ha.model.yaml;

import org.jspecify.annotations.NullMarked;
