/** Reboots and updates servers without stopping their VMs. */
@NullMarked
package ha.vm.reboot;

import org.jspecify.annotations.NullMarked;
