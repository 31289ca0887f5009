/**
 * Value types for an API request inside the daemon: the request, the result of evaluating it, the
 * resulting effects and the reply.
 */
@NullMarked
package ha.core.call;

import org.jspecify.annotations.NullMarked;
