/** The condition of a server's hardware, as its BMC and its operating system report it. */
@NullMarked
package ha.model.hardware;

import org.jspecify.annotations.NullMarked;
