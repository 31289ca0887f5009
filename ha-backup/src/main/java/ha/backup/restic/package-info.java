/** Accesses the backup repository with restic. */
@NullMarked
package ha.backup.restic;

import org.jspecify.annotations.NullMarked;
