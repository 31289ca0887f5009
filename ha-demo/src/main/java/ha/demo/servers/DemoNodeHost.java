package ha.demo.servers;

import ha.agents.AgentProvider;
import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.ResourceAgent;
import ha.agents.builtin.BuiltInProvider;
import ha.agents.command.CommandJournal;
import ha.agents.command.Commands;
import ha.api.Refusal;
import ha.api.VmErrors;
import ha.api.job.VolumeRequest;
import ha.daemon.runtime.bridge.ProbePort;
import ha.daemon.runtime.host.NodeHost;
import ha.host.view.HostView;
import ha.model.Sha256;
import ha.model.definition.AgentRef;
import ha.storage.host.StorageHost;
import ha.vm.image.ImageFiles;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects a daemon to the simulated server in {@code directory}. */
record DemoNodeHost(Path directory) implements NodeHost {
  /** The other agents would use the real host's kernel or processes. */
  private static final List<AgentRef> AGENTS =
      Stream.of("drbd", "dummy", "libvirt", "stateful").map(AgentRef::builtIn).toList();

  /** The other jobs would need tools that are not simulated, or would write to the real host. */
  private static final List<Class<?>> JOBS =
      List.of(
          VolumeRequest.CreateVm.class,
          VolumeRequest.VmRequest.class,
          VolumeRequest.SnapshotRequest.class,
          VolumeRequest.RenameVm.class,
          VolumeRequest.ReturnVms.class,
          VolumeRequest.BalanceVms.class,
          VolumeRequest.CreateVolume.class,
          VolumeRequest.GrowVolume.class,
          VolumeRequest.RemoveVolume.class);

  @Override
  public Path root() {
    return directory.resolve("root");
  }

  Path socket() {
    return directory.resolve("server.sock");
  }

  @Override
  public Commands commands(CommandJournal journal) {
    return new ServerCommands(socket());
  }

  @Override
  public StorageHost storage(Commands commands, String fenceHandler, HostView view) {
    return new ServerStorage(socket(), fenceHandler, view);
  }

  @Override
  public Agents agents(AgentSettings settings, Optional<Path> pluginDirectory) {
    AgentProvider builtIn = new BuiltInProvider(root());
    AgentProvider simulated =
        new AgentProvider() {
          @Override
          public Optional<ResourceAgent> agent(AgentRef ref, AgentSettings given) {
            return AGENTS.contains(ref) ? builtIn.agent(ref, given) : Optional.empty();
          }

          @Override
          public List<AgentRef> agents(AgentSettings given) {
            return AGENTS;
          }
        };
    return Agents.of(List.of(simulated), settings);
  }

  @Override
  public ImageFiles images() {
    return new ImageFiles(directory.resolve("images"), 0);
  }

  @Override
  public Optional<Function<String, ProbePort>> simulatedPorts() {
    long address =
        HexFormat.fromHexDigitsToLong("02" + Sha256.hex(directory.toString()).substring(0, 10));
    return Optional.of(_ -> new ServerProbePort(socket(), address));
  }

  @Override
  public void requireSupported(VolumeRequest request) throws Refusal {
    if (JOBS.stream().noneMatch(type -> type.isInstance(request))) {
      throw new Refusal(
          VmErrors.notInDemo("the demo's servers are simulated, and cannot run this job"));
    }
  }
}
