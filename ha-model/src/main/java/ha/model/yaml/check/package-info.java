/** Checks that a configuration is consistent and safe, after each part of it has been read. */
@NullMarked
package ha.model.yaml.check;

import org.jspecify.annotations.NullMarked;
