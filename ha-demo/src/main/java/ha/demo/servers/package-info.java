/**
 * The simulated servers of {@code hactl demo vms}.
 *
 * <p>The demo's process contains the LVM, DRBD, libvirt and guests of both servers, so their disks
 * survive the loss of a daemon. Each daemon sends its commands and file accesses through a Unix
 * socket. The agents read some files directly, so each server also has a copy in a directory.
 */
@NullMarked
package ha.demo.servers;

import org.jspecify.annotations.NullMarked;
