/**
 * The {@code libvirt} agent, which starts, stops and live-migrates KVM and QEMU domains with {@code
 * virsh}.
 *
 * <p>A domain counts as stopped only when no QEMU process has its UUID, so the agent also works
 * while libvirtd is down. A migrated domain arrives paused, and is resumed only after the copy on
 * the source is gone.
 */
@NullMarked
package ha.agents.libvirt;

import org.jspecify.annotations.NullMarked;
