package ha.policy.vms;

import ha.policy.vms.VmProblem.Rule;

/** Why a VM did not get a server, given the places of all other VMs. */
public sealed interface Obstacle {
  /** The server has too little of a capacity. */
  record NoRoom(int limit, long needed, long free) implements Obstacle {}

  /** A mandatory rule forbids it. */
  record Forbidden(Rule rule) implements Obstacle {}

  /** The result would fit, but no order of migrations leads to it. */
  record NoOrder() implements Obstacle {}

  /** The server is possible, but worse. */
  record Worse(Drawback drawback) implements Obstacle {}

  /** In decreasing importance. */
  enum Drawback {
    FEWER_RUNNING,
    VIOLATION,
    LOWER_SCORE,
    MORE_MOVES,
    MEMORY_LESS_EVEN,
    NONE
  }
}
