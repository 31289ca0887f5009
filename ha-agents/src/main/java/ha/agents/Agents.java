package ha.agents;

import ha.model.definition.AgentRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** All agents of this node. Thread-safe. */
public final class Agents {
  private final List<AgentProvider> providers;
  private final AgentSettings settings;
  private final Map<AgentRef, ResourceAgent> opened = new ConcurrentHashMap<>();

  private Agents(List<AgentProvider> providers, AgentSettings settings) {
    this.providers = List.copyOf(providers);
    this.settings = settings;
  }

  /** Uses only the given providers. If several have the same agent, the first one wins. */
  public static Agents of(List<AgentProvider> providers, AgentSettings settings) {
    return new Agents(providers, settings);
  }

  /** Finds the agents on the class path. */
  public static Agents discover(AgentSettings settings) {
    return load(settings, Agents.class.getClassLoader());
  }

  /**
   * Finds the agents on the class path and in the jars of {@code plugins}, which only its owner may
   * write to.
   *
   * @throws UncheckedIOException if the directory cannot be read
   */
  public static Agents discover(AgentSettings settings, Path plugins) {
    try (Stream<Path> files = Files.list(plugins)) {
      List<URL> jars = new ArrayList<>();
      for (Path jar : files.filter(f -> f.toString().endsWith(".jar")).sorted().toList()) {
        jars.add(jar.toUri().toURL());
      }
      // The loader is never closed, because agents load their classes lazily.
      var loader = new URLClassLoader(jars.toArray(URL[]::new), Agents.class.getClassLoader());
      return load(settings, loader);
    } catch (IOException e) {
      throw new UncheckedIOException("plugin directory " + plugins + " cannot be read", e);
    }
  }

  private static Agents load(AgentSettings settings, ClassLoader loader) {
    List<AgentProvider> found = new ArrayList<>();
    ServiceLoader.load(AgentProvider.class, loader).forEach(found::add);
    return new Agents(found, settings);
  }

  /** The agent of that name, or empty if this node has none. */
  public Optional<ResourceAgent> find(AgentRef ref) {
    ResourceAgent known = opened.get(ref);
    if (known != null) {
      return Optional.of(known);
    }
    for (AgentProvider provider : providers) {
      Optional<ResourceAgent> agent = provider.agent(ref, settings);
      if (agent.isPresent()) {
        ResourceAgent earlier = opened.putIfAbsent(ref, agent.get());
        return Optional.of(earlier == null ? agent.get() : earlier);
      }
    }
    return Optional.empty();
  }

  /** The sorted, distinct names of all agents. */
  public List<AgentRef> names() {
    TreeSet<AgentRef> all = new TreeSet<>(java.util.Comparator.comparing(AgentRef::toString));
    providers.forEach(p -> all.addAll(p.agents(settings)));
    return List.copyOf(all);
  }

  /** The agent names that have no standard prefix. Runs no program. */
  SortedSet<String> bareNames() {
    TreeSet<String> names = new TreeSet<>();
    providers.forEach(p -> p.bareNames(settings).forEach(ref -> names.add(ref.type())));
    return names;
  }

  public AgentSettings settings() {
    return settings;
  }
}
