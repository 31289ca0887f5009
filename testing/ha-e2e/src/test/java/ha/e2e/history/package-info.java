/** The true history of a test, which the involved processes record and a checker verifies. */
@NullMarked
package ha.e2e.history;

import org.jspecify.annotations.NullMarked;
