/**
 * Agents for the lock managers that cluster file systems depend on.
 *
 * <p>{@code o2cb} manages the kernel's cluster stack for OCFS2: the list of nodes and the disk
 * heartbeat timeout (o2cb(7)).
 *
 * <p>{@code dlm} manages {@code dlm_controld}, the distributed lock manager for GFS2. It needs a
 * separate Corosync, which is used only to carry its messages.
 */
@NullMarked
package ha.agents.clusterfs;

import org.jspecify.annotations.NullMarked;
