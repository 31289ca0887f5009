package ha.agents.libvirt;

import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of one of libvirt's XML documents. */
final class LibvirtXml {
  private final String name;
  private final Map<String, String> attributes = new HashMap<>();
  private final List<LibvirtXml> children = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();

  private LibvirtXml(String name) {
    this.name = name;
  }

  /** The document, whose only child is the root element. */
  static LibvirtXml parse(String xml) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    XMLStreamReader in = factory.createXMLStreamReader(new StringReader(xml.strip()));
    Deque<LibvirtXml> open = new ArrayDeque<>(List.of(new LibvirtXml("")));
    while (in.hasNext()) {
      in.next();
      if (in.isStartElement()) {
        LibvirtXml element = new LibvirtXml(in.getLocalName());
        for (int i = 0; i < in.getAttributeCount(); i++) {
          element.attributes.put(in.getAttributeLocalName(i), in.getAttributeValue(i));
        }
        open.getLast().children.add(element);
        open.addLast(element);
      } else if (in.isEndElement()) {
        open.removeLast();
      } else if (in.isCharacters()) {
        open.getLast().text.append(in.getText());
      }
    }
    return open.getFirst();
  }

  /** The descendants at a path such as {@code devices/disk}. */
  List<LibvirtXml> all(String path) {
    Stream<LibvirtXml> found = Stream.of(this);
    for (String step : path.split("/", -1)) {
      found = found.flatMap(parent -> parent.children.stream()).filter(e -> e.name.equals(step));
    }
    return found.toList();
  }

  Optional<LibvirtXml> first(String path) {
    return all(path).stream().findFirst();
  }

  Optional<String> text(String path) {
    return first(path).map(LibvirtXml::text).filter(value -> !value.isEmpty());
  }

  String text() {
    return text.toString().strip();
  }

  Optional<String> attribute(String attribute) {
    return Optional.ofNullable(attributes.get(attribute));
  }

  /** The values of an attribute in all descendants at a path. */
  List<String> attributes(String path, String attribute) {
    return all(path).stream().flatMap(element -> element.attribute(attribute).stream()).toList();
  }
}
