/** The messages about the backup repository, and the archive of a node's own files. */
@NullMarked
package ha.api.backup;

import org.jspecify.annotations.NullMarked;
