/** Whole jobs with the real engine. Only this module can import all three features. */
@NullMarked
package ha.jobs.scenario;

import org.jspecify.annotations.NullMarked;
