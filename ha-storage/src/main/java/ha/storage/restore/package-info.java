/** The steps in which a node restores or tests a backup. */
@NullMarked
package ha.storage.restore;

import org.jspecify.annotations.NullMarked;
