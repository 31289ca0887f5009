/** Runs the model checker TLC on the TLA+ models in {@code src/test/tla}. */
@NullMarked
package ha.specs;

import org.jspecify.annotations.NullMarked;
