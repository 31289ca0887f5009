package ha.agents.ocf;

import ha.agents.AgentProvider;
import ha.agents.AgentSettings;
import ha.agents.ResourceAgent;
import ha.agents.drbd.LinbitAgent;
import ha.agents.filesystem.OcfFilesystem;
import ha.agents.guest.OcfVm;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Provides {@code ocf:PROVIDER:TYPE}. */
public final class OcfProvider implements AgentProvider {
  /** One for each run directory, because all scripts share the attribute store. */
  private final Map<Path, AttributeHelpers> helpers = new ConcurrentHashMap<>();

  @Override
  public Optional<ResourceAgent> agent(AgentRef ref, AgentSettings settings) {
    return ref.standard().equals(OcfScripts.STANDARD) && ref.provider().isPresent()
        ? Optional.of(wrapped(ref, new OcfAgent(ref, settings, helpers(settings)), settings))
        : Optional.empty();
  }

  private static ResourceAgent wrapped(AgentRef ref, OcfAgent script, AgentSettings settings) {
    if (ref.has(AgentTrait.VIRTUAL_MACHINE)) {
      return new OcfVm(ref, script, settings.cluster(), Path.of("/"));
    }
    return ref.toString().equals("ocf:heartbeat:Filesystem")
        ? new OcfFilesystem(script, settings.cluster(), Path.of("/"))
        : LinbitAgent.of(ref, script, settings);
  }

  private AttributeHelpers helpers(AgentSettings settings) {
    return helpers.computeIfAbsent(
        settings.runDirectory(), directory -> new AttributeHelpers(settings));
  }

  @Override
  public List<AgentRef> bareNames(AgentSettings settings) {
    return List.of();
  }

  @Override
  public List<AgentRef> agents(AgentSettings settings) {
    return new OcfScripts(settings.ocfRoot()).names();
  }
}
