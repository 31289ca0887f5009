/**
 * The events that the core receives, the effects that it returns, and the messages between
 * controllers.
 */
@NullMarked
package ha.core.controller.event;

import org.jspecify.annotations.NullMarked;
