/** Tests of the requests about jobs and VMs. */
@NullMarked
package ha.daemon.runtime.job;

import org.jspecify.annotations.NullMarked;
