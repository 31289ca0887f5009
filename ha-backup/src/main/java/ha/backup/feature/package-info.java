/** The registration of this module's job types. */
@NullMarked
package ha.backup.feature;

import org.jspecify.annotations.NullMarked;
