/**
 * Binds the YAML tree to the records of the configuration, and reports unknown keys and invalid
 * values.
 */
@NullMarked
package ha.model.yaml.read;

import org.jspecify.annotations.NullMarked;
