/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.api.request;

import org.jspecify.annotations.NullMarked;
