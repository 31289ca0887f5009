/** Tests the files in {@code config-examples} with the real policy engine. */
@NullMarked
package ha.policy.examples;

import org.jspecify.annotations.NullMarked;
