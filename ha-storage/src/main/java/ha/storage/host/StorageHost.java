package ha.storage.host;

import ha.agents.vm.CheckedHost;

/** The programs and files of one node. */
public interface StorageHost extends CheckedHost {
  /** True if the program, given by its name or path, can be run. */
  boolean hasProgram(String program) throws InterruptedException;

  /** The path of {@code had-fence-peer}. */
  String fenceHandler();
}
