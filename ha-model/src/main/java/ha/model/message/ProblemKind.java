package ha.model.message;

import java.util.List;

/** A problem that lasts: what is wrong, what the cluster does next, and what the user can do. */
public interface ProblemKind extends Described {
  /** What the cluster does about it automatically; empty if nothing. */
  default String next() {
    return "";
  }

  /** Alternatives, the best one first. */
  default List<Fix> fixes() {
    return List.of();
  }

  /** Whether the problem is expected to stay until an administrator acts. */
  default boolean needsAction() {
    return next().isEmpty();
  }

  /**
   * Distinguishes problems with the same code, node and resource, for example by the name of a link
   * or device. It must not change while the problem lasts, because it identifies the alert.
   */
  default String subject() {
    return "";
  }
}
