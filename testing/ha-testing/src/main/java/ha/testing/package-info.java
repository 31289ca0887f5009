/** Tags, prerequisites and golden files for the tests of all modules. */
@NullMarked
package ha.testing;

import org.jspecify.annotations.NullMarked;
