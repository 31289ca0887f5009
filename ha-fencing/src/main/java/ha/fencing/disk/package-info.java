/**
 * Fencing through a shared disk. Each node polls its own slot on the disk. When it finds a fence
 * message there, it stops feeding its watchdog.
 *
 * <p>{@link ha.fencing.disk.FenceDisk} accesses the disk, {@link ha.fencing.disk.DiskSlotPoller}
 * polls the slot, and {@link ha.fencing.disk.DiskDeviceFactory} creates the device that writes the
 * message.
 */
@NullMarked
package ha.fencing.disk;

import org.jspecify.annotations.NullMarked;
