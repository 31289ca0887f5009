/** Tests of reading Pacemaker's files, including malicious ones. */
@NullMarked
package ha.pacemaker.cib;

import org.jspecify.annotations.NullMarked;
