/** Checks of the files that the packages install. */
@NullMarked
package ha.checks.packaging;

import org.jspecify.annotations.NullMarked;
