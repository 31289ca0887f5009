/**
 * Handles API requests, using the state after one step of the controller.
 *
 * <p>A request is evaluated on a worker thread against an immutable view of that state. A change
 * produces log entries, which are appended only if the view is still current. {@link
 * ha.core.api.ApiHandler} tracks the requests that wait for a worker, an event or a commit. This
 * package does not block, read files or handle HTTP.
 */
@NullMarked
package ha.core.api;

import org.jspecify.annotations.NullMarked;
