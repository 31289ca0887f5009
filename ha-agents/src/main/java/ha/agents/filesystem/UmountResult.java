package ha.agents.filesystem;

import ha.agents.AgentResult;

/** The result of one unmount attempt. */
sealed interface UmountResult {
  /** The file system is no longer mounted on the directory. */
  record Done() implements UmountResult {}

  /**
   * A later attempt may succeed.
   *
   * @param why the reason; empty if processes are using the mount
   */
  record Busy(String why) implements UmountResult {}

  /** A permanent failure. */
  record Failed(AgentResult why) implements UmountResult {}
}
