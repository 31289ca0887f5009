package ha.setup.preflight;

import java.util.List;
import java.util.Optional;

/**
 * What stands between a machine and a cluster, or will once it is a node.
 *
 * @param cause one sentence without its full stop
 * @param remedy what to do, with the command where there is one; empty where nothing helps
 */
public record PreflightIssue(Gravity gravity, String cause, String remedy) {
  /** What it means for the set-up. */
  public enum Gravity {
    /** It must not go on before this is mended. */
    REFUSES,
    /** It may go on, and somebody will be sorry for it. */
    WARNS,
    /** Nobody could look, so it may be anything. */
    UNSEEN
  }

  /** The first of them that keeps the set-up from going on. */
  public static Optional<PreflightIssue> refusal(List<PreflightIssue> concerns) {
    return concerns.stream().filter(concern -> concern.gravity() == Gravity.REFUSES).findFirst();
  }

  public static PreflightIssue refuses(String cause, String remedy) {
    return new PreflightIssue(Gravity.REFUSES, cause, remedy);
  }

  public static PreflightIssue warns(String cause, String remedy) {
    return new PreflightIssue(Gravity.WARNS, cause, remedy);
  }

  public static PreflightIssue unseen(String cause, String remedy) {
    return new PreflightIssue(Gravity.UNSEEN, cause, remedy);
  }
}
