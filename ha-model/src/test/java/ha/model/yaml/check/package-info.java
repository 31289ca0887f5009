/** Tests of the package of the same name. */
@NullMarked
package ha.model.yaml.check;

import org.jspecify.annotations.NullMarked;
