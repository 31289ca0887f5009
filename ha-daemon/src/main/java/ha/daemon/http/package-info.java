/**
 * The daemon's listeners: the Unix socket and the web console.
 *
 * <p>Both identify the caller, convert the HTTP request to an API call, and write the audit log.
 * The console also manages its port, login links, sessions, static pages and event streams. Its
 * code is loaded only when the console is first requested.
 */
@NullMarked
package ha.daemon.http;

import org.jspecify.annotations.NullMarked;
