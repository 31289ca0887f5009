/** Tests of the jobs, with invented inventories and with real DRBD and LVM. */
@NullMarked
package ha.storage;

import org.jspecify.annotations.NullMarked;
