/**
 * The fence device interface, its result types, and the creation of devices from the configuration.
 *
 * <p>An implementation registers a {@link ha.fencing.device.DeviceFactory} with {@code
 * ServiceLoader}.
 */
@NullMarked
package ha.fencing.device;

import org.jspecify.annotations.NullMarked;
