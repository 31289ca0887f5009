package ha.api;

import java.util.Optional;

/** What came of a request. */
public sealed interface Reply<A> {
  /** The answer, if it was done. */
  default Optional<A> done() {
    return this instanceof Done<A> done ? Optional.of(done.answer()) : Optional.empty();
  }

  /** Why not, if it was not. */
  default Optional<ApiError> failure() {
    return this instanceof Failed<A> failed ? Optional.of(failed.error()) : Optional.empty();
  }

  /** It was answered. */
  record Done<A>(A answer) implements Reply<A> {}

  /** It was not done. */
  record Failed<A>(ApiError error) implements Reply<A> {}
}
