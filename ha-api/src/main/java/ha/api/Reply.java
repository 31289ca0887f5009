package ha.api;

import java.util.Optional;

/** The response to a request, or its error. */
public sealed interface Reply<A> {
  /** The response, if the request succeeded. */
  default Optional<A> done() {
    return this instanceof Done<A> done ? Optional.of(done.answer()) : Optional.empty();
  }

  /** The error, if the request failed. */
  default Optional<ApiError> failure() {
    return this instanceof Failed<A> failed ? Optional.of(failed.error()) : Optional.empty();
  }

  record Done<A>(A answer) implements Reply<A> {}

  record Failed<A>(ApiError error) implements Reply<A> {}
}
