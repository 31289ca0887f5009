package ha.core.evacuation;

import java.time.Duration;
import java.time.Instant;

/**
 * The fault for which a VM should leave its node.
 *
 * @param text the reason that the history shows
 * @param cooldown the minimum time since the VM's last evacuation
 */
record EvacuationCause(String text, Instant since, Duration cooldown) {}
