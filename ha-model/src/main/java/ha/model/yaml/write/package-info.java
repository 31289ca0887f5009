/** Writes a configuration as YAML. */
@NullMarked
package ha.model.yaml.write;

import org.jspecify.annotations.NullMarked;
