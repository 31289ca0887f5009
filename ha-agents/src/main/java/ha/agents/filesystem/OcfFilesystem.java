package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Wraps {@code ocf:heartbeat:Filesystem}, so that its mounts also get {@link CacheFlushes}. */
public final class OcfFilesystem implements ResourceAgent {
  private static final String OPTIONS = "options";

  private final ResourceAgent script;
  private final Path proc;
  private final CacheFlushes flushes;

  /**
   * @param system the host's root directory
   */
  public OcfFilesystem(ResourceAgent script, ClusterView cluster, Path system) {
    this.script = script;
    this.proc = system.resolve("proc");
    this.flushes = new CacheFlushes(cluster, proc);
  }

  @Override
  public AgentDescription describe() {
    return script.describe();
  }

  @Override
  public AgentResult perform(AgentCall call) throws InterruptedException {
    return call.operation() == Operation.START
        ? start(call)
        : call.operation() == Operation.MONITOR ? monitor(call) : script.perform(call);
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    List<String> configured =
        call.parameter(OPTIONS).stream().flatMap(all -> List.of(all.split(",")).stream()).toList();
    List<String> options =
        CacheFlushes.mountOptions(call.parameter("fstype").orElse(""), configured);
    SortedMap<String, String> parameters = new TreeMap<>(call.parameters());
    if (!options.equals(configured)) {
      parameters.put(OPTIONS, String.join(",", options));
    }
    return withFlushes(call, script.start(call.given(parameters)));
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return script.stop(call);
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    return withFlushes(call, script.monitor(call));
  }

  private AgentResult withFlushes(AgentCall call, AgentResult result) throws InterruptedException {
    Optional<String> directory = call.parameter(FilesystemParameters.DIRECTORY);
    if (!(result instanceof AgentResult.Ok ok) || ok.degraded()) {
      return result;
    }
    try {
      Mounts mounts = Mounts.seenBy(proc.resolve("self"));
      Optional<Mount> mount =
          directory.flatMap(
              path -> mounts.at(FilesystemAgent.real(Path.of("/").resolve(path), mounts)));
      return mount.isPresent() ? flushes.ensure(call, mount.get()) : result;
    } catch (IOException e) {
      return new AgentResult.Ok(true, "cannot check the mount options: " + e.getMessage());
    }
  }
}
