/** Creates a VM from the disks of another one, and renames a VM. */
@NullMarked
package ha.vm.copy;

import org.jspecify.annotations.NullMarked;
