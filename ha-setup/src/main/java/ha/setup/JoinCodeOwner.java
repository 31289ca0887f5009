package ha.setup;

import ha.setup.JoinMessage.Refused;
import ha.setup.preflight.SetupCode;
import java.util.Optional;

/**
 * The first server that was accepted with a join code. The code stays valid after a failed attempt,
 * but only for that server.
 */
public final class JoinCodeOwner {
  private Optional<String> owner = Optional.empty();

  /** Reserves the code for this applicant's name and address. */
  public void bindTo(JoinRequest applicant) {
    owner = Optional.of(identity(applicant));
  }

  /**
   * Refuses an applicant if the code is reserved for another server.
   *
   * @throws SetupFailure after the applicant has been informed
   */
  public void require(JoinRequest applicant) throws SetupFailure {
    if (owner.isPresent() && !owner.get().equals(identity(applicant))) {
      String remedy = "to add another server, restart hactl init and use the new code";
      applicant.connection().say(new Refused("another server has already used this code", remedy));
      throw new SetupFailure(
          SetupCode.JOIN_REFUSED,
          identity(applicant) + " was refused: the code is reserved for " + owner.get(),
          remedy);
    }
  }

  private static String identity(JoinRequest applicant) {
    return applicant.facts().name() + " at " + applicant.from();
  }
}
