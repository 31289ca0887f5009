/** Tests of the package of the same name. */
@NullMarked
package ha.core.evacuation;

import org.jspecify.annotations.NullMarked;
