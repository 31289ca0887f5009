/** The client for restic 0.14 and later. All calls block, and can be interrupted. */
@NullMarked
package ha.storage.restic;

import org.jspecify.annotations.NullMarked;
