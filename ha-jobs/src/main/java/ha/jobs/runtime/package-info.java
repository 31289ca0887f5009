/** Runs jobs and their schedules, in a daemon or in the simulator. */
@NullMarked
package ha.jobs.runtime;

import org.jspecify.annotations.NullMarked;
