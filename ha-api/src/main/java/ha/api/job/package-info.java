/** The requests and responses of the API for volumes and jobs. */
@NullMarked
package ha.api.job;

import org.jspecify.annotations.NullMarked;
