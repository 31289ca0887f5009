/** Inspects a node's hypervisor, and runs the steps that involve it. */
@NullMarked
package ha.vm.host;

import org.jspecify.annotations.NullMarked;
