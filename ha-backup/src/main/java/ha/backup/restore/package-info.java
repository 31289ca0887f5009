/** Restores and tests backups. */
@NullMarked
package ha.backup.restore;

import org.jspecify.annotations.NullMarked;
