/**
 * What cluster file systems stand on.
 *
 * <p>{@code o2cb} is the cluster stack of OCFS2 inside the kernel: which nodes there are, and after
 * what silence on the disk one of them counts as dead (o2cb(7)).
 *
 * <p>{@code dlm} is the distributed lock manager that GFS2 needs: the daemon {@code dlm_controld},
 * which works on top of a Corosync that runs beside this cluster and only carries its messages.
 */
@NullMarked
package ha.agents.clusterfs;

import org.jspecify.annotations.NullMarked;
