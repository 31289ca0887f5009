/** Computes the verdict for each VM, which the status and the jobs that move VMs share. */
@NullMarked
package ha.core.api.verdict;

import org.jspecify.annotations.NullMarked;
