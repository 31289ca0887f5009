/** Declares and plans the jobs for volumes. */
@NullMarked
package ha.storage.plan;

import org.jspecify.annotations.NullMarked;
