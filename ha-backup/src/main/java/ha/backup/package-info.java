/** Schedules, stores and deletes backups. */
@NullMarked
package ha.backup;

import org.jspecify.annotations.NullMarked;
