/** Checks that the reference pages and editor schemas match the key tables. */
@NullMarked
package ha.checks.reference;

import org.jspecify.annotations.NullMarked;
