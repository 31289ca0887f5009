/**
 * The black box: a small file in which the daemon continuously records its state and syncs it to
 * disk. After a restart, the daemon reads it to determine why the previous run ended.
 */
@NullMarked
package ha.daemon.blackbox;

import org.jspecify.annotations.NullMarked;
