/** The outages of services: when each service was down, and why. No decision depends on them. */
@NullMarked
package ha.model.outage;

import org.jspecify.annotations.NullMarked;
