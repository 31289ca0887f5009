/** Checks an operator's request, such as standby or fence, and turns it into log entries. */
@NullMarked
package ha.core.api.request;

import org.jspecify.annotations.NullMarked;
