/** Tests of the package of the same name. */
@NullMarked
package ha.daemon.http;

import org.jspecify.annotations.NullMarked;
