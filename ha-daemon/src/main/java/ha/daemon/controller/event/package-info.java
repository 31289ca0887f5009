/**
 * The events that the core receives, the effects that it returns, and the messages between
 * controllers.
 */
@NullMarked
package ha.daemon.controller.event;

import org.jspecify.annotations.NullMarked;
