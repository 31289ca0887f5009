/** Tests of the package of the same name. */
@NullMarked
package ha.model.message;

import org.jspecify.annotations.NullMarked;
