package ha.model.snapshot;

import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.definition.AgentRef;
import ha.model.vm.HypervisorType;
import ha.model.vm.XlSettings;
import ha.model.xml.InvalidXmlException;
import ha.model.xml.XmlTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A fingerprint of those parameters of a {@code libvirt} or {@code xen} resource whose change needs
 * a restart. It ignores the agent's own settings, and the formatting and annotations of a
 * definition.
 *
 * <p>Daemons of different versions compare these digests. An unknown one only means that every
 * change restarts the VM.
 */
public final class GuestDigest {
  public static final String DEFAULT_CONNECTION = "qemu:///system";

  private static final String PREFIX = "guest:";
  private static final Set<String> ANNOTATIONS = Set.of("title", "description", "metadata");

  private GuestDigest() {}

  public static boolean appliesTo(AgentRef agent) {
    return agent.standard().equals(AgentRef.BUILT_IN)
        && (agent.type().equals(HypervisorType.LIBVIRT_AGENT)
            || agent.type().equals(HypervisorType.XEN_AGENT));
  }

  /** An empty string for other agents. */
  public static String of(AgentRef agent, ResourceId vm, Map<String, String> parameters) {
    if (!appliesTo(agent)) {
      return "";
    }
    String text = parameters.getOrDefault("definition", "");
    String content =
        text.isEmpty() ? "" : agent.type().equals(HypervisorType.XEN_AGENT) ? xl(text) : xml(text);
    return identity(vm, parameters) + hash(List.of(parameters.getOrDefault("config", ""), content));
  }

  /**
   * Whether a VM that was started with the {@code recorded} digest can keep running. A typed VM has
   * no definition among its parameters; it takes over the running domain of its name.
   */
  public static boolean matches(
      String recorded, AgentRef agent, ResourceId vm, Map<String, String> parameters) {
    if (!recorded.startsWith(PREFIX)) {
      return false;
    }
    boolean untyped = parameters.containsKey("definition") || parameters.containsKey("config");
    return untyped
        ? recorded.equals(of(agent, vm, parameters))
        : !parameters.isEmpty() && recorded.startsWith(identity(vm, parameters));
  }

  /** Whether this is a VM that keeps running when its parameters change in this way. */
  public static boolean isSameGuest(
      AgentRef agent, ResourceId vm, Map<String, String> before, Map<String, String> after) {
    return matches(of(agent, vm, before), agent, vm, after);
  }

  private static String identity(ResourceId vm, Map<String, String> parameters) {
    return PREFIX
        + hash(
            List.of(
                parameters.getOrDefault("name", vm.base()),
                parameters.getOrDefault("connection", DEFAULT_CONNECTION)));
  }

  private static String xl(String text) {
    XlSettings settings = XlSettings.read(text);
    if (settings.errorLine().isPresent()) {
      return text;
    }
    List<String> parts = new ArrayList<>();
    settings
        .tokens()
        .forEach((key, value) -> {
          boolean devices = key.equals("disk") || key.equals("vif");
          parts.add(key + hash(devices ? value.stream().map(GuestDigest::device).toList() : value));
        });
    return hash(parts);
  }

  /** Spaces after a comma matter only in a path, which follows {@code target=}. */
  private static String device(String text) {
    int path = text.contains("target=") ? text.indexOf("target=") : text.length();
    return text.substring(0, path).replaceAll(", +", ",") + text.substring(path);
  }

  private static String xml(String text) {
    try {
      XmlTree root = XmlTree.parse(text);
      root.children().removeIf(child -> ANNOTATIONS.contains(child.qualifiedName()));
      return hash(List.of("", root.qualifiedName() + "=" + digest(root)));
    } catch (InvalidXmlException e) {
      return text;
    }
  }

  /** The order of children matters to libvirt only among those of the same name. */
  private static String digest(XmlTree element) {
    List<Map.Entry<String, String>> parts = new ArrayList<>();
    element.attributes().forEach((name, value) -> parts.add(Map.entry("@" + name, value)));
    element.children().forEach(child -> parts.add(Map.entry(child.qualifiedName(), digest(child))));
    parts.sort(Map.Entry.comparingByKey());
    List<String> all = new ArrayList<>(List.of(element.text()));
    parts.forEach(part -> all.add(part.getKey() + "=" + part.getValue()));
    return hash(all);
  }

  private static String hash(List<String> parts) {
    return Sha256.hex(String.join("\0", parts)).substring(0, 32);
  }
}
