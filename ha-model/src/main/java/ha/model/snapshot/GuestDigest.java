package ha.model.snapshot;

import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.definition.AgentRef;
import ha.model.vm.HypervisorType;
import ha.model.vm.XlSettings;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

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

  /** The order of children matters to libvirt only among those of the same name. */
  private record OpenElement(SortedMap<String, List<String>> parts, StringBuilder text) {
    OpenElement() {
      this(new TreeMap<>(), new StringBuilder());
    }

    void add(String name, String value) {
      parts.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    String digest() {
      List<String> all = new ArrayList<>(List.of(text.toString().strip()));
      parts.forEach((name, values) -> values.forEach(value -> all.add(name + "=" + value)));
      return hash(all);
    }
  }

  private static String xml(String text) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    Deque<OpenElement> open = new ArrayDeque<>(List.of(new OpenElement()));
    try {
      XMLStreamReader in = factory.createXMLStreamReader(new StringReader(text.strip()));
      while (in.hasNext()) {
        in.next();
        if (in.isStartElement()) {
          open.addLast(new OpenElement());
          for (int i = 0; i < in.getAttributeCount(); i++) {
            open.getLast().add("@" + in.getAttributeName(i), in.getAttributeValue(i));
          }
        } else if (in.isEndElement()) {
          OpenElement element = open.removeLast();
          String name = in.getName().toString();
          if (open.size() != 2 || !ANNOTATIONS.contains(name)) {
            open.getLast().add(name, element.digest());
          }
        } else if (in.isCharacters()) {
          open.getLast().text().append(in.getText());
        }
      }
      return open.getFirst().digest();
    } catch (XMLStreamException | MissingResourceException e) {
      // The JDK's parser has no message for some errors in a DOCTYPE.
      return text;
    }
  }

  private static String hash(List<String> parts) {
    return Sha256.hex(String.join("\0", parts)).substring(0, 32);
  }
}
