/**
 * What has to be known of a machine before it becomes a node: what it is, who else manages what the
 * cluster is to manage, and whether two machines reach each other and each other's BMC. Looks only;
 * each look has a limit of its own, and says what it could not see.
 */
@NullMarked
package ha.setup.preflight;

import org.jspecify.annotations.NullMarked;
