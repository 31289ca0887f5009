/** Answers the read-only requests about VMs. */
@NullMarked
package ha.vm.query;

import org.jspecify.annotations.NullMarked;
