/** Tests of the package of the same name. */
@NullMarked
package ha.core.api.request;

import org.jspecify.annotations.NullMarked;
