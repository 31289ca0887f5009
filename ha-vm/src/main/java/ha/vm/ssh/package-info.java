/** Root's SSH login between the servers, for live migrations and images. */
@NullMarked
package ha.vm.ssh;

import org.jspecify.annotations.NullMarked;
