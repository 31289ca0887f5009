package ha.agents.filesystem;

import ha.agents.AgentResult;

/** One try to unmount. */
sealed interface UmountResult {
  /** It is not mounted there any more. */
  record Done() implements UmountResult {}

  /**
   * It may succeed later.
   *
   * @param why in words, empty if its users are the reason
   */
  record Busy(String why) implements UmountResult {}

  /** It will not succeed. */
  record Failed(AgentResult why) implements UmountResult {}
}
