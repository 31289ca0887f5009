/** Determines which managed volumes belong to a VM or file system. */
@NullMarked
package ha.model.ownership;

import org.jspecify.annotations.NullMarked;
