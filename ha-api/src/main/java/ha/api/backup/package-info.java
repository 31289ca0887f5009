/** The errors about backups, and the archive of a node's own files. */
@NullMarked
package ha.api.backup;

import org.jspecify.annotations.NullMarked;
