/**
 * HTTP/1.1 over TLS with a pinned certificate.
 *
 * <p>The JDK's clients do not fit: a fence must check its permission between the handshake and the
 * request, must never repeat a request implicitly, and must discard unsent data when it gives up.
 */
@NullMarked
package ha.fencing.redfish.https;

import org.jspecify.annotations.NullMarked;
