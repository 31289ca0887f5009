/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.api.view;

import org.jspecify.annotations.NullMarked;
