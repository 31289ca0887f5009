/**
 * The API between {@code hactl} and {@code had}: HTTP/1.1 with JSON over a Unix socket.
 *
 * <p>{@link ha.api.Endpoints} lists all endpoints for both the client and the server, and {@code
 * docs/reference/api.md} documents them. Responses are records from this package and from {@code
 * ha.model}, and errors are returned as {@link ha.api.ApiError}.
 *
 * <p>A change is requested with an {@link ha.api.Order}. The cluster accepts it first and executes
 * it asynchronously. The client follows its progress through {@link ha.api.ProgressPage}.
 */
@NullMarked
package ha.api;

import org.jspecify.annotations.NullMarked;
