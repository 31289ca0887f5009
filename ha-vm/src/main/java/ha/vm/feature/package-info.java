/** The registration of this module's job types. */
@NullMarked
package ha.vm.feature;

import org.jspecify.annotations.NullMarked;
