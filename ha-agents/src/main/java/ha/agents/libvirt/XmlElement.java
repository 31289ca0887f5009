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
final class XmlElement {
  private final String name;
  private final Map<String, String> attributes = new HashMap<>();
  private final List<XmlElement> children = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();

  private XmlElement(String name) {
    this.name = name;
  }

  /** The document, whose only child is the root element. */
  static XmlElement parse(String xml) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    XMLStreamReader in = factory.createXMLStreamReader(new StringReader(xml.strip()));
    Deque<XmlElement> open = new ArrayDeque<>(List.of(new XmlElement("")));
    while (in.hasNext()) {
      in.next();
      if (in.isStartElement()) {
        XmlElement element = new XmlElement(in.getLocalName());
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
  List<XmlElement> all(String path) {
    Stream<XmlElement> found = Stream.of(this);
    for (String step : path.split("/", -1)) {
      found = found.flatMap(parent -> parent.children.stream()).filter(e -> e.name.equals(step));
    }
    return found.toList();
  }

  Optional<XmlElement> first(String path) {
    return all(path).stream().findFirst();
  }

  Optional<String> text(String path) {
    return first(path).map(XmlElement::text).filter(value -> !value.isEmpty());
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
