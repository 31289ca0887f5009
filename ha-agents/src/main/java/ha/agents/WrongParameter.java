package ha.agents;

import java.util.Optional;

/** An invalid parameter. {@link ResourceAgent#perform} converts it to a failed result. */
public final class WrongParameter extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** The message names the parameter and says what was expected. */
  public WrongParameter(String message) {
    super(message);
  }

  /** Throws if {@code problem} is present. */
  public static void refuse(Optional<String> problem) {
    if (problem.isPresent()) {
      throw new WrongParameter(problem.get());
    }
  }
}
