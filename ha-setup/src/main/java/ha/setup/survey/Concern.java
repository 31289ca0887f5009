package ha.setup.survey;

import java.util.List;
import java.util.Optional;

/**
 * What stands between a machine and a cluster, or will once it is a node.
 *
 * @param cause one sentence without its full stop
 * @param remedy what to do, with the command where there is one; empty where nothing helps
 */
public record Concern(Gravity gravity, String cause, String remedy) {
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
  public static Optional<Concern> refusal(List<Concern> concerns) {
    return concerns.stream().filter(concern -> concern.gravity() == Gravity.REFUSES).findFirst();
  }

  public static Concern refuses(String cause, String remedy) {
    return new Concern(Gravity.REFUSES, cause, remedy);
  }

  public static Concern warns(String cause, String remedy) {
    return new Concern(Gravity.WARNS, cause, remedy);
  }

  public static Concern unseen(String cause, String remedy) {
    return new Concern(Gravity.UNSEEN, cause, remedy);
  }
}
