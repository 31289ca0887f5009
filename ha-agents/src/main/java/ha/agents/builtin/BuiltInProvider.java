package ha.agents.builtin;

import ha.agents.AgentProvider;
import ha.agents.AgentSettings;
import ha.agents.ResourceAgent;
import ha.agents.clusterfs.DlmAgent;
import ha.agents.clusterfs.O2cbAgent;
import ha.agents.command.ProcFs;
import ha.agents.drbd.DrbdAgent;
import ha.agents.filesystem.FilesystemAgent;
import ha.agents.health.HealthAgent;
import ha.agents.health.PingAgent;
import ha.agents.ip.IpAgent;
import ha.agents.libvirt.LibvirtAgent;
import ha.agents.process.ExecAgent;
import ha.agents.process.ProcessAgent;
import ha.agents.ups.UpsAgent;
import ha.agents.xen.XenAgent;
import ha.model.definition.AgentRef;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Provides the built-in agents, whose names have no standard prefix. */
public final class BuiltInProvider implements AgentProvider {
  private final SortedMap<String, Function<AgentSettings, ResourceAgent>> makers = new TreeMap<>();

  public BuiltInProvider() {
    this(Path.of("/"));
  }

  /** Uses {@code /sys}, {@code /proc} and {@code /dev} under {@code system}. */
  public BuiltInProvider(Path system) {
    makers.put("dlm", settings -> new DlmAgent(system));
    makers.put("drbd", settings -> new DrbdAgent(settings, system));
    makers.put("dummy", DummyAgent::new);
    makers.put("exec", ExecAgent::new);
    makers.put("filesystem", settings -> new FilesystemAgent(settings, system));
    makers.put("health", settings -> new HealthAgent(settings, system.resolve("proc")));
    makers.put("ip", settings -> new IpAgent(settings.clock()));
    makers.put("libvirt", settings -> new LibvirtAgent(settings, system));
    makers.put("o2cb", settings -> new O2cbAgent(settings, system));
    makers.put("ping", PingAgent::new);
    makers.put("process", settings -> new ProcessAgent(settings, ProcFs.system()));
    makers.put("stateful", StatefulAgent::new);
    makers.put("ups", UpsAgent::new);
    makers.put("xen", settings -> new XenAgent(settings, system));
  }

  @Override
  public Optional<ResourceAgent> agent(AgentRef ref, AgentSettings settings) {
    return Optional.ofNullable(makers.get(ref.type()))
        .filter(maker -> ref.equals(AgentRef.builtIn(ref.type())))
        .map(maker -> maker.apply(settings));
  }

  @Override
  public List<AgentRef> agents(AgentSettings settings) {
    return makers.keySet().stream().map(AgentRef::builtIn).toList();
  }
}
