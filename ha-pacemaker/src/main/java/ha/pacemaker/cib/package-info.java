/** Reads Pacemaker's cluster information base, and tells it from the other files of a cluster. */
@NullMarked
package ha.pacemaker.cib;

import org.jspecify.annotations.NullMarked;
