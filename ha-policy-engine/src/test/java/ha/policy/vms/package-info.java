/** Tests of the placement of typed VMs. */
@NullMarked
package ha.policy.vms;

import org.jspecify.annotations.NullMarked;
