/** Returns VMs after a standby, and balances them, by live migration. */
@NullMarked
package ha.vm.move;

import org.jspecify.annotations.NullMarked;
