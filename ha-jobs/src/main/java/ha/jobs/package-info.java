/** The decisions of the job engine. They are pure, and know no feature. */
@NullMarked
package ha.jobs;

import org.jspecify.annotations.NullMarked;
