/** Passes each step that a node must run to the package that implements it. */
@NullMarked
package ha.storage.run;

import org.jspecify.annotations.NullMarked;
