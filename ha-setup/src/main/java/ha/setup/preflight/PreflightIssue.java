package ha.setup.preflight;

import ha.api.DoctorFinding;
import ha.model.message.Code;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/**
 * A problem that a preflight check found on a server.
 *
 * @param code absent if an older version sent it
 * @param cause one sentence without a period
 * @param remedy what to do, with the shell command if there is one; empty if nothing helps
 */
public record PreflightIssue(Optional<Code> code, Severity gravity, String cause, String remedy) {
  /** The effect on the setup. */
  public enum Severity {
    /** The setup must not continue until this is fixed. */
    REFUSES,
    /** The setup may continue. */
    WARNS,
    /** The check could not be run. */
    UNSEEN
  }

  /** The first issue that stops the setup. */
  public static Optional<PreflightIssue> refusal(List<PreflightIssue> issues) {
    return issues.stream().filter(issue -> issue.gravity() == Severity.REFUSES).findFirst();
  }

  public static PreflightIssue refuses(SetupCode code, String cause, String remedy) {
    return new PreflightIssue(Optional.of(code.code()), Severity.REFUSES, cause, remedy);
  }

  public static PreflightIssue warns(SetupCode code, String cause, String remedy) {
    return new PreflightIssue(Optional.of(code.code()), Severity.WARNS, cause, remedy);
  }

  public static PreflightIssue unseen(SetupCode code, String cause, String remedy) {
    return new PreflightIssue(Optional.of(code.code()), Severity.UNSEEN, cause, remedy);
  }

  /** The same issue on a live cluster. */
  public DoctorFinding asFinding() {
    DoctorFinding.Grade grade =
        switch (gravity) {
          case REFUSES -> DoctorFinding.Grade.CRITICAL;
          case WARNS -> DoctorFinding.Grade.WARNING;
          case UNSEEN -> DoctorFinding.Grade.NOT_CHECKED;
        };
    return new DoctorFinding(
        grade, code.orElseThrow(), Optional.empty(), cause, List.of(Fix.advice(remedy)));
  }

  public PreflightIssue withRemedy(String other) {
    return new PreflightIssue(code, gravity, cause, other);
  }
}
