/** Typed VMs: device addresses, the hypervisors' definitions and pending changes. Has no I/O. */
@NullMarked
package ha.vm;

import org.jspecify.annotations.NullMarked;
