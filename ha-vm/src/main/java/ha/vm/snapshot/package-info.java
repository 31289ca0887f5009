/** Takes snapshots, keeps them valid, and rolls back to them. */
@NullMarked
package ha.vm.snapshot;

import org.jspecify.annotations.NullMarked;
