/**
 * Generates and delivers alerts.
 *
 * <p>Every node derives the same alerts from the replicated log. One node adds alerts for the
 * problems in its status, sends all of them, and shares its delivery progress with the other nodes.
 * This code never runs on the main loop, and is loaded only if a recipient is configured.
 */
@NullMarked
package ha.daemon.alert;

import org.jspecify.annotations.NullMarked;
