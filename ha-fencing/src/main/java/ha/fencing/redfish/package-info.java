/** The built-in fence device {@code redfish}: a Redfish client that confirms each power-off. */
@NullMarked
package ha.fencing.redfish;

import org.jspecify.annotations.NullMarked;
