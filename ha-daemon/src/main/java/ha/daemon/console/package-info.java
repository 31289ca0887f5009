/**
 * The door for browsers: its port, links and sessions, pages, and the stream of news. Nothing of it
 * is loaded until somebody asks for it.
 */
@NullMarked
package ha.daemon.console;

import org.jspecify.annotations.NullMarked;
