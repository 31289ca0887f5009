/**
 * Reads Pacemaker's cluster information base (CIB), and distinguishes it from other cluster files.
 */
@NullMarked
package ha.pacemaker.cib;

import org.jspecify.annotations.NullMarked;
