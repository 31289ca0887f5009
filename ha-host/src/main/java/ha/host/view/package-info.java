/**
 * The state of this node's VMs and replicas, from events and from queries that all monitors share.
 */
@NullMarked
package ha.host.view;

import org.jspecify.annotations.NullMarked;
