/** Determines which volumes belong to a VM or file system, and whether a VM has other disks. */
@NullMarked
package ha.model.ownership;

import org.jspecify.annotations.NullMarked;
