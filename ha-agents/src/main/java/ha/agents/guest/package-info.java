/** Access to configured VMs of any hypervisor, for {@code hactl} and the API. */
@NullMarked
package ha.agents.guest;

import org.jspecify.annotations.NullMarked;
