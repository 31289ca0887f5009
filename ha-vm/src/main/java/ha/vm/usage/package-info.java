/** The load of servers and VMs, and its history. */
@NullMarked
package ha.vm.usage;

import org.jspecify.annotations.NullMarked;
