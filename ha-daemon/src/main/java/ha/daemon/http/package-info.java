/**
 * The ways in for people. What the socket and the console have in common: who calls, how a request
 * becomes a call, and the audit of it. And the console, the door for browsers: its port, links and
 * sessions, pages, and the stream of news; nothing of that is loaded until somebody asks for it.
 */
@NullMarked
package ha.daemon.http;

import org.jspecify.annotations.NullMarked;
