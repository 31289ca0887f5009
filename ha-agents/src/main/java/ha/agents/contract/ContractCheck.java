package ha.agents.contract;

import java.util.Optional;

/**
 * One requirement of the agent contract.
 *
 * @param name a description of the requirement
 */
public record ContractCheck(String name, Body body) {
  /** Tests the agent. */
  @FunctionalInterface
  interface Body {
    void run() throws InterruptedException, Violation;
  }

  /** A failed check, with the expected and the actual behavior. */
  static final class Violation extends Exception {
    private static final long serialVersionUID = 1;

    Violation(String message) {
      super(message);
    }
  }

  /** Runs the check. Returns the violation, or empty if the agent passes. */
  public Optional<String> violation() throws InterruptedException {
    try {
      body.run();
      return Optional.empty();
    } catch (Violation e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
