/**
 * The IPMI 2.0 wire format, shared by the client and the simulated BMC: frames, messages, key
 * exchange and ciphers.
 *
 * <p>The parsers return {@code Optional.empty()} for malformed input and never throw.
 */
@NullMarked
package ha.fencing.ipmi.wire;

import org.jspecify.annotations.NullMarked;
