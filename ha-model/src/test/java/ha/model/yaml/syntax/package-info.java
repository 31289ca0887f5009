/** Tests of the package of the same name. */
@NullMarked
package ha.model.yaml.syntax;

import org.jspecify.annotations.NullMarked;
