/** Backups to a restic repository: their settings, manifests, retention and recorded results. */
@NullMarked
package ha.model.backup;

import org.jspecify.annotations.NullMarked;
