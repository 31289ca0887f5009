/** The registration of this module's job types. */
@NullMarked
package ha.storage.feature;

import org.jspecify.annotations.NullMarked;
