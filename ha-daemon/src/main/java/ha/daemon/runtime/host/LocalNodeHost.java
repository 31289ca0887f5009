package ha.daemon.runtime.host;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.api.job.VolumeRequest;
import ha.daemon.runtime.bridge.ProbePort;
import ha.host.view.HostView;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageHost;
import ha.vm.image.ImageFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** The server on which this process runs. */
sealed class LocalNodeHost implements NodeHost permits ScratchHost {
  @Override
  public Path root() {
    return Path.of("/");
  }

  @Override
  public Commands commands(CommandJournal journal) {
    return CommandRunner.system(journal);
  }

  @Override
  public StorageHost storage(Commands commands, String fenceHandler, HostView view) {
    return new LocalStorageHost(commands, fenceHandler, view);
  }

  @Override
  public Agents agents(AgentSettings settings, Optional<Path> pluginDirectory) {
    return pluginDirectory
        .map(directory -> Agents.discover(settings, directory))
        .orElseGet(() -> Agents.discover(settings));
  }

  @Override
  public ImageFiles images() {
    return ImageFiles.LOCAL;
  }

  @Override
  public Optional<Function<String, ProbePort>> simulatedPorts() {
    return Optional.empty();
  }

  @Override
  public void requireSupported(VolumeRequest request) {}
}
