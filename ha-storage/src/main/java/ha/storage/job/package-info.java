/** The leader's steps for volumes, and their edits of the configuration. */
@NullMarked
package ha.storage.job;

import org.jspecify.annotations.NullMarked;
