/** Copies a VM to files that a hypervisor starts without the cluster. */
@NullMarked
package ha.vm.export;

import org.jspecify.annotations.NullMarked;
