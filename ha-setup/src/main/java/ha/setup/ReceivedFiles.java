package ha.setup;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores the files that a joining server receives, and undoes that unless the join gets as far as
 * starting the daemon. The files include the cluster key and the other nodes' BMC passwords.
 */
final class ReceivedFiles implements AutoCloseable {
  private final NewNode machine;
  private final Dialogue dialogue;
  private final Map<String, Optional<String>> original = new TreeMap<>();
  private final Thread onInterrupt = Thread.ofPlatform().unstarted(this::undo);

  ReceivedFiles(NewNode machine, Dialogue dialogue) {
    this.machine = machine;
    this.dialogue = dialogue;
    Runtime.getRuntime().addShutdownHook(onInterrupt);
  }

  synchronized void keep(SetupFile file) throws SetupFailure {
    for (String name : List.of(file.name(), file.name() + ".old")) {
      original.putIfAbsent(name, machine.read(name));
    }
    machine.keep(file);
  }

  /** The server is a node of the cluster now, and needs the files. */
  synchronized void commit() {
    original.clear();
  }

  private synchronized void undo() {
    boolean complete = true;
    for (Map.Entry<String, Optional<String>> file : original.entrySet()) {
      try {
        machine.revert(file.getKey(), file.getValue());
      } catch (SetupFailure e) {
        dialogue.concern(e.issue());
        complete = false;
      }
    }
    if (complete && !original.isEmpty()) {
      dialogue.say("The join did not finish. The received passwords and keys were removed.");
    }
    original.clear();
  }

  @Override
  public void close() {
    undo();
    try {
      Runtime.getRuntime().removeShutdownHook(onInterrupt);
    } catch (IllegalStateException e) {
      // The process is already exiting.
    }
  }
}
