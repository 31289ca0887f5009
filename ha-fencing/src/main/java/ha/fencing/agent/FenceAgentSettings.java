package ha.fencing.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings for running the agent of one device.
 *
 * @param parameters the agent's parameters, without secrets
 * @param secrets maps parameter names to the files that contain their values
 * @param plugParameter the name of the parameter that selects the plug; empty if none is needed
 * @param plugs maps the supported nodes to plugs; if empty, the node name is used as the plug
 * @param unfences whether the node itself runs {@code on} when it joins
 * @param verifiable whether the agent can report the power state
 * @param switchesOn whether the agent can power on; otherwise the node restarts automatically
 */
record FenceAgentSettings(
    Path program,
    NavigableMap<String, String> parameters,
    NavigableMap<String, Path> secrets,
    Optional<String> plugParameter,
    Map<String, String> plugs,
    boolean verifiable,
    boolean switchesOn,
    boolean unfences,
    Duration timeout) {
  FenceAgentSettings {
    parameters = Collections.unmodifiableNavigableMap(new TreeMap<>(parameters));
    secrets = Collections.unmodifiableNavigableMap(new TreeMap<>(secrets));
    plugs = Map.copyOf(plugs);
  }
}
