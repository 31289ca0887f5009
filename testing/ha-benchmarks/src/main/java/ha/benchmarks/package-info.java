/** JMH benchmarks of the scheduler. Run them with {@code bin/bench}. */
@NullMarked
package ha.benchmarks;

import org.jspecify.annotations.NullMarked;
