/** Declares and plans the jobs that create, change and remove VMs. */
@NullMarked
package ha.vm.plan;

import org.jspecify.annotations.NullMarked;
