/** Sample: code that sleeps and uses Java deserialization. */
@NullMarked
package ha.checks.modules.samples.sleeping;

import org.jspecify.annotations.NullMarked;
