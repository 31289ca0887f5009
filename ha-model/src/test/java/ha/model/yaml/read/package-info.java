/** Tests of the package of the same name. */
@NullMarked
package ha.model.yaml.read;

import org.jspecify.annotations.NullMarked;
