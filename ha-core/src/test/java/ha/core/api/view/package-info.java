/** Tests of the package of the same name. */
@NullMarked
package ha.core.api.view;

import org.jspecify.annotations.NullMarked;
