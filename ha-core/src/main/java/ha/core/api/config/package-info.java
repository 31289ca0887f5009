/** Checks a new configuration against the running cluster, and applies it. */
@NullMarked
package ha.core.api.config;

import org.jspecify.annotations.NullMarked;
