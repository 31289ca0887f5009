package ha.agents;

import java.util.Optional;

/** The value that a query returned, or the operation's result if the query failed. */
public sealed interface Seen<T> {
  /** The query succeeded. */
  record Known<T>(T value) implements Seen<T> {}

  /** The query failed. */
  record Unclear<T>(AgentResult why) implements Seen<T> {}

  /** A function of a known value. */
  @FunctionalInterface
  interface Next<T, R> {
    R with(T value) throws InterruptedException;
  }

  /** Empty if the query failed. */
  default Optional<T> known() {
    return this instanceof Known<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** The query's failure, or success if the value is known. */
  default AgentResult problem() {
    return this instanceof Unclear<T>(AgentResult why) ? why : AgentResult.OK;
  }

  /** Continues with the value, or returns the query's failure. */
  default AgentResult then(Next<T, AgentResult> next) throws InterruptedException {
    return this instanceof Known<T>(T value) ? next.with(value) : problem();
  }

  /** Runs another query that depends on the value. */
  default <U> Seen<U> flatMap(Next<T, Seen<U>> next) throws InterruptedException {
    return this instanceof Known<T>(T value) ? next.with(value) : new Unclear<>(problem());
  }

  /** Transforms the value if it is known. */
  default <U> Seen<U> map(Next<T, U> next) throws InterruptedException {
    return flatMap(value -> new Known<>(next.with(value)));
  }
}
