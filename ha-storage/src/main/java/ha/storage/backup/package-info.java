/** The steps of backup jobs that run on a node, and the setup of a repository. */
@NullMarked
package ha.storage.backup;

import org.jspecify.annotations.NullMarked;
