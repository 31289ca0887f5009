package ha.daemon.runtime.host;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.command.CommandJournal;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.daemon.runtime.bridge.ProbePort;
import ha.host.view.HostView;
import ha.storage.host.StorageHost;
import ha.vm.image.ImageFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The server on which a daemon manages VMs and volumes. No option or file selects a simulated one;
 * only {@code hactl demo vms} has its own main class.
 */
public interface NodeHost {
  static NodeHost local() {
    return new LocalNodeHost();
  }

  /** The directory that contains {@code proc}, {@code sys}, {@code dev} and {@code etc}. */
  Path root();

  /** Runs the server's programs, and records their processes in the journal. */
  Commands commands(CommandJournal journal);

  StorageHost storage(Commands commands, String fenceHandler, HostView view);

  Agents agents(AgentSettings settings, Optional<Path> pluginDirectory);

  ImageFiles images();

  /** The ports for test packets by bridge; empty if they are tap devices of the kernel. */
  Optional<Function<String, ProbePort>> simulatedPorts();

  /** Refuses a job that cannot run on this server. */
  void requireSupported(VolumeRequest request) throws Refusal;

  /** For programs that may outlive the daemon, and that need neither DRBD's handler nor a view. */
  default StorageHost tools() {
    return storage(commands(CommandJournal.none()), "", new HostView(MonoClock.SYSTEM));
  }
}
