package ha.agents.vm;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.MonoClock;
import ha.host.view.HostView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The programs and files of a host that is checked for a VM. */
public interface CheckedHost {
  /** Runs a program, and kills it at the timeout or when the thread is interrupted. */
  CommandOutcome run(Command command, Duration timeout) throws InterruptedException;

  /** Like {@link ha.agents.command.Commands#query}. */
  default CommandOutcome query(Command command, Duration timeout) throws InterruptedException {
    return run(command.forParsing(), timeout);
  }

  /** Empty if the file does not exist. */
  Optional<String> read(String path) throws IOException, InterruptedException;

  /** Replaces a file atomically and durably, and creates its directory. */
  void write(String path, String text) throws IOException, InterruptedException;

  /** Deletes a file durably, if it exists. */
  void delete(String path) throws IOException, InterruptedException;

  /**
   * The names in a directory; empty if it does not exist. A file that is no directory lists itself.
   */
  List<String> list(String directory) throws IOException, InterruptedException;

  /** The latest readings of the monitors. Only a daemon has any. */
  default HostView view() {
    return new HostView(MonoClock.SYSTEM);
  }
}
