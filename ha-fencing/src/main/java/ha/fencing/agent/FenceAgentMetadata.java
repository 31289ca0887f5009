package ha.fencing.agent;

import java.io.StringReader;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The relevant parts of a fence agent's metadata.
 *
 * @param parameters all supported parameters
 * @param deprecated the parameters that are deprecated aliases
 * @param actions the supported actions, such as {@code off}, {@code on} and {@code status}
 * @param onAtJoin whether {@code on} must run when a node joins ({@code automatic="1"})
 */
public record FenceAgentMetadata(
    NavigableSet<String> parameters,
    NavigableSet<String> deprecated,
    NavigableSet<String> actions,
    boolean onAtJoin) {
  public FenceAgentMetadata {
    parameters = Collections.unmodifiableNavigableSet(new TreeSet<>(parameters));
    deprecated = Collections.unmodifiableNavigableSet(new TreeSet<>(deprecated));
    actions = Collections.unmodifiableNavigableSet(new TreeSet<>(actions));
  }

  /** Parses the XML with DTDs and external entities disabled. Empty if it is not agent metadata. */
  static Optional<FenceAgentMetadata> read(String xml) {
    int start = xml.indexOf('<'); // Some agents print warnings first.
    if (start < 0) {
      return Optional.empty();
    }
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      return read(factory.createXMLStreamReader(new StringReader(xml.substring(start))));
    } catch (XMLStreamException e) {
      return Optional.empty();
    }
  }

  private static Optional<FenceAgentMetadata> read(XMLStreamReader in) throws XMLStreamException {
    NavigableSet<String> parameters = new TreeSet<>();
    NavigableSet<String> deprecated = new TreeSet<>();
    NavigableSet<String> actions = new TreeSet<>();
    boolean ofAgent = false;
    boolean onAtJoin = false;
    while (in.hasNext()) {
      // All relevant elements have a name attribute.
      String name = in.next() == XMLStreamConstants.START_ELEMENT ? attribute(in, "name") : "";
      switch (name.isEmpty() ? "" : in.getLocalName()) {
        case "resource-agent" -> ofAgent = true;
        case "parameter" -> {
          parameters.add(name);
          if (attribute(in, "deprecated").equals("1")) {
            deprecated.add(name);
          }
        }
        case "action" -> {
          actions.add(name);
          onAtJoin |= name.equals("on") && attribute(in, "automatic").equals("1");
        }
        default -> {}
      }
    }
    return ofAgent
        ? Optional.of(new FenceAgentMetadata(parameters, deprecated, actions, onAtJoin))
        : Optional.empty();
  }

  private static String attribute(XMLStreamReader in, String name) {
    return Optional.ofNullable(in.getAttributeValue("", name))
        .or(() -> Optional.ofNullable(in.getAttributeValue(null, name)))
        .orElse("");
  }
}
