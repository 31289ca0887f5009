package ha.fencing.agent;

import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactory;
import ha.fencing.device.DeviceParameters;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.UnreliableFenceAgent;
import ha.model.system.SecretFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds devices for {@code fence_*} agents.
 *
 * <p>The agent's parameters may be spelled with {@code _} or {@code -}. Each can also be given as
 * {@code NAME-file}, the path of a file with mode 0600 that contains the value. Passwords must use
 * that form. {@code devices.keys} declares the parameters that the cluster itself interprets.
 */
public final class AgentDeviceFactory implements DeviceFactory {
  private static final Set<String> SECRETS =
      Set.of("password", "passwd", "snmp_priv_passwd", "hexadecimal_kg", "token", "secret_key");
  private static final Set<String> OURS = Set.of("action", "option", "nodename");

  /**
   * Agents that report unknown plugs as off, so the plug must not default to the node name. Each
   * value is the parameter that can be set instead of a host map.
   */
  private static final Map<String, String> NEVER_GUESSED =
      Map.of("fence_mpath", "key", "fence_zvmip", "plug");

  /** This option is ignored, because it makes a device report an unknown node as off. */
  private static final String MISSING_AS_OFF = "missing_as_off";

  /** This agent isolates a node from the network, but its metadata does not declare that. */
  private static final String SECURITY_GROUPS = "fence_aws_vpc_net";

  private final AgentPrograms programs;

  /** For {@code ServiceLoader}. Uses the agents installed on this host. */
  public AgentDeviceFactory() {
    this(new AgentPrograms(AgentPrograms.DIRECTORIES));
  }

  public AgentDeviceFactory(AgentPrograms programs) {
    this.programs = programs;
  }

  @Override
  public boolean handles(String agent) {
    return AgentPrograms.isAgent(agent);
  }

  @Override
  public String agents() {
    return "fence_*";
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    DeviceParameters in = new DeviceParameters(definition, directory);
    Optional<UnreliableFenceAgent> unproven = UnreliableFenceAgent.refused(definition.agent());
    if (unproven.isPresent()) {
      in.takeRest();
      in.problem(definition.agent() + " " + unproven.get().why() + "; " + unproven.get().instead());
      return new DeviceBuild.Rejected(in.problems());
    }
    Optional<Path> program = programs.find(definition.agent());
    Optional<FenceAgentMetadata> metadata =
        program.isEmpty() ? Optional.empty() : programs.metadata(definition.agent());
    if (program.isEmpty() || metadata.isEmpty()) {
      in.takeRest();
      in.problem(
          program.isEmpty()
              ? "there is no root-owned program "
                  + definition.agent()
                  + " in /usr/sbin or /usr/bin; install package fence-agents"
              : definition.agent() + " does not respond to action=metadata");
      return new DeviceBuild.Rejected(in.problems());
    }
    return build(definition, in, program.get(), metadata.get());
  }

  private static DeviceBuild build(
      FenceDeviceDefinition definition,
      DeviceParameters in,
      Path program,
      FenceAgentMetadata metadata) {
    Duration timeout = in.duration("timeout");
    Optional<String> plugParameter =
        Stream.of("plug", "port").filter(metadata.parameters()::contains).findFirst();
    Map<String, String> plugs = hostMap(in, plugParameter);
    boolean trust = in.flag("trust-agent");
    boolean unfences = in.flag("unfence");
    boolean verifiable = metadata.actions().contains("status");
    suits(in, definition.agent(), metadata, verifiable || trust, unfences);
    NavigableMap<String, String> plain = new TreeMap<>();
    NavigableMap<String, Path> secrets = new TreeMap<>();
    in.takeRest().forEach((key, value) -> sort(in, metadata, key, value, plain, secrets));
    boolean named = plain.containsKey("plug") || plain.containsKey("port");
    Optional<String> guessed = Optional.ofNullable(NEVER_GUESSED.get(definition.agent()));
    if (!named && plugs.isEmpty() && guessed.filter(key -> !plain.containsKey(key)).isPresent()) {
      in.problem(
          "'host-map' is missing: "
              + definition.agent()
              + " reports unknown plugs as powered off; set 'host-map' in the form"
              + " NODE:PLUG;NODE:PLUG");
    }
    if (!in.problems().isEmpty()) {
      return new DeviceBuild.Rejected(in.problems());
    }
    List<String> warnings = warnings(plain, secrets, verifiable);
    plain.remove(MISSING_AS_OFF);
    FenceAgentSettings settings =
        new FenceAgentSettings(
            program,
            plain,
            secrets,
            plugParameter.filter(parameter -> !named),
            plugs,
            verifiable,
            metadata.actions().contains("on"),
            unfences,
            timeout);
    return new DeviceBuild.Built(new AgentDevice(definition.id(), settings), warnings);
  }

  /** Reports problems if the agent's capabilities do not match the configuration. */
  private static void suits(
      DeviceParameters in,
      String agent,
      FenceAgentMetadata metadata,
      boolean believed,
      boolean unfences) {
    if (!metadata.actions().contains("off")) {
      in.problem(agent + " cannot power a node off; use an agent that can");
    }
    if (!believed) {
      in.problem(
          agent
              + " cannot read the power state, so a power-off cannot be verified; set 'trust-agent:"
              + " yes' to accept the agent's result without verification");
    }
    boolean cutsOff = metadata.onAtJoin() || agent.equals(SECURITY_GROUPS);
    if (cutsOff && !unfences) {
      // Otherwise a node that never had access would appear off, and a fenced one regain access.
      in.problem(
          agent
              + " isolates a node instead of powering it off, so the agent must restore access when"
              + " the node joins; set 'unfence: true'");
    }
  }

  private static void sort(
      DeviceParameters in,
      FenceAgentMetadata metadata,
      String key,
      String value,
      NavigableMap<String, String> plain,
      NavigableMap<String, Path> secrets) {
    String name = key.replace('-', '_');
    String stem = name.endsWith("_file") ? name.substring(0, name.length() - 5) : name;
    if (OURS.contains(name)) {
      in.problem("'" + key + "' is set by the cluster; remove it");
    } else if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0 || value.indexOf('\0') >= 0) {
      in.problem("'" + key + "' contains a line break, which cannot be passed to an agent");
    } else if (SECRETS.contains(name)) {
      in.problem(
          "'"
              + key
              + "' must not be in the configuration; put it in a file and set '"
              + key
              + "-file'");
    } else if (metadata.parameters().contains(name)) {
      plain.put(name, value);
    } else if (!stem.equals(name) && metadata.parameters().contains(stem)) {
      secrets.put(stem, in.resolve(value));
    } else {
      Set<String> known = new TreeSet<>();
      metadata.parameters().stream()
          .filter(p -> !metadata.deprecated().contains(p))
          .forEach(p -> known.add(SECRETS.contains(p) ? p + "-file" : p));
      in.problem(DeviceParameters.unknown(key, known));
    }
  }

  private static Map<String, String> hostMap(DeviceParameters in, Optional<String> plugParameter) {
    Map<String, String> plugs = new LinkedHashMap<>();
    Optional<String> written = in.text("host-map");
    if (written.isPresent() && plugParameter.isEmpty()) {
      in.problem("'host-map' has no effect, because the agent has no plug parameter");
    }
    for (String entry : written.orElse("").split("[; ]+")) {
      if (entry.isBlank()) {
        continue;
      }
      int colon = entry.indexOf(':');
      if (colon <= 0 || colon == entry.length() - 1) {
        in.problem("'host-map' contains '" + entry + "'; expected NODE:PLUG;NODE:PLUG");
      } else {
        plugs.put(entry.substring(0, colon).strip(), entry.substring(colon + 1).strip());
      }
    }
    return plugs;
  }

  private static List<String> warnings(
      NavigableMap<String, String> plain, NavigableMap<String, Path> secrets, boolean verifiable) {
    List<String> warnings = new ArrayList<>();
    if ("cycle".equals(plain.get("method"))) {
      warnings.add(
          "'method=cycle' is ignored, because a power cycle cannot be verified; nodes are powered"
              + " off and then on");
    }
    if (plain.containsKey(MISSING_AS_OFF)) {
      warnings.add(
          "'missing-as-off' is ignored, because a node that is unknown to the device may still be"
              + " running");
    }
    if (!verifiable) {
      warnings.add("a power-off cannot be verified; the agent's result is trusted");
    }
    for (Path file : secrets.values()) {
      try {
        SecretFile.check(file);
      } catch (SecretFile.Unusable e) {
        warnings.add(String.valueOf(e.getMessage()));
      }
    }
    return warnings;
  }
}
