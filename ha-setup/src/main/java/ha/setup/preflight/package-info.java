/**
 * Preflight checks for a server that is to become a node. They identify the server, find other
 * software that manages the same resources, and test whether two servers reach each other and each
 * other's BMC.
 *
 * <p>The checks change nothing. Each has its own timeout and reports what it could not determine.
 */
@NullMarked
package ha.setup.preflight;

import org.jspecify.annotations.NullMarked;
