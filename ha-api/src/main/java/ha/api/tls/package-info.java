/** Certificates by which a port of ours is known to whoever comes there. */
@NullMarked
package ha.api.tls;

import org.jspecify.annotations.NullMarked;
