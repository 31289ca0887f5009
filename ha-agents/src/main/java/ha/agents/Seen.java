package ha.agents;

import java.util.Optional;

/** What an agent has looked for, or the result that its operation has for lack of it. */
public sealed interface Seen<T> {
  /** It could be told. */
  record Known<T>(T value) implements Seen<T> {}

  /** It could not. */
  record Unclear<T>(AgentResult why) implements Seen<T> {}

  /** What is done with what is known. */
  @FunctionalInterface
  interface Next<T, R> {
    R with(T value) throws InterruptedException;
  }

  /** Empty where it could not be told. */
  default Optional<T> known() {
    return this instanceof Known<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** What stood against seeing it; success if nothing did. */
  default AgentResult problem() {
    return this instanceof Unclear<T>(AgentResult why) ? why : AgentResult.OK;
  }

  /** The result of going on with it, or why nothing can go on. */
  default AgentResult then(Next<T, AgentResult> next) throws InterruptedException {
    return this instanceof Known<T>(T value) ? next.with(value) : problem();
  }

  /** What is seen with the help of it. */
  default <U> Seen<U> flatMap(Next<T, Seen<U>> next) throws InterruptedException {
    return this instanceof Known<T>(T value) ? next.with(value) : new Unclear<>(problem());
  }

  /** What follows from it. */
  default <U> Seen<U> map(Next<T, U> next) throws InterruptedException {
    return flatMap(value -> new Known<>(next.with(value)));
  }
}
