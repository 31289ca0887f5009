/** Decides when VMs leave a node with failing hardware. Pure, but too slow for the core thread. */
@NullMarked
package ha.core.evacuation;

import org.jspecify.annotations.NullMarked;
