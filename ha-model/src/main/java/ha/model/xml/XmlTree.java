package ha.model.xml;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Optional;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.transform.stream.StreamSource;

/** An element of an XML document. The parsers throw {@link InvalidXmlException}. */
public final class XmlTree {
  private static final int MAX_EDITABLE_DEPTH = 50;

  private final QName name;
  private final Map<String, String> attributes = new LinkedHashMap<>();
  private final List<XmlTree> children = new ArrayList<>();
  private final StringBuilder text = new StringBuilder(0);

  private XmlTree(QName name) {
    this.name = name;
  }

  /** The root element. Names have no prefixes, and a DOCTYPE is ignored. */
  public static XmlTree parse(String xml) {
    return read(source(xml), false, Integer.MAX_VALUE);
  }

  /**
   * The root element in a form that {@link #xml} can write again. Names include their prefixes,
   * which need not be declared. A DOCTYPE is refused.
   */
  public static XmlTree parseEditable(String xml) {
    return read(source(xml), true, Integer.MAX_VALUE);
  }

  /**
   * Like {@link #parseEditable(String)}, for a file in the encoding that it declares.
   *
   * @param maxParts the maximum number of elements and attributes
   */
  public static XmlTree parseEditable(byte[] xml, int maxParts) {
    return read(new StreamSource(new ByteArrayInputStream(xml)), true, maxParts);
  }

  private static StreamSource source(String xml) {
    return new StreamSource(new StringReader(xml.strip()));
  }

  private static XmlTree read(StreamSource xml, boolean editable, int maxParts) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, !editable);
    Deque<XmlTree> open = new ArrayDeque<>(List.of(new XmlTree(new QName(""))));
    try {
      XMLStreamReader in = factory.createXMLStreamReader(xml);
      int parts = 0;
      while (in.hasNext()) {
        if (in.next() == XMLStreamConstants.DTD && editable) {
          throw new XMLStreamException("a DOCTYPE is not allowed", in.getLocation());
        } else if (in.isStartElement()) {
          if (editable && open.size() > MAX_EDITABLE_DEPTH) {
            throw new XMLStreamException("the elements are nested too deeply");
          }
          parts += 1 + in.getAttributeCount();
          if (parts > maxParts) {
            throw new XMLStreamException("there are too many elements");
          }
          XmlTree element = opened(in, editable);
          open.getLast().children.add(element);
          open.addLast(element);
        } else if (in.isEndElement()) {
          open.removeLast();
        } else if (in.isCharacters()) {
          open.getLast().text.append(in.getText());
        }
      }
      return open.getFirst().children.getFirst();
    } catch (XMLStreamException e) {
      throw new InvalidXmlException(
          e.getLocation() == null ? 0 : Math.max(0, e.getLocation().getLineNumber()),
          String.valueOf(e.getMessage())
              .replaceFirst("(?s)^ParseError.*?Message: ", "")
              .replace('\n', ' '));
    } catch (MissingResourceException e) {
      // The JDK's parser has no message for some errors in a DOCTYPE.
      throw new InvalidXmlException(0, "the DOCTYPE is malformed");
    }
  }

  private static XmlTree opened(XMLStreamReader in, boolean editable) {
    XmlTree element = new XmlTree(editable ? new QName(prefixed(in.getName())) : in.getName());
    for (int i = 0; i < in.getAttributeCount(); i++) {
      QName attribute = in.getAttributeName(i);
      element.attributes.put(
          editable ? prefixed(attribute) : attribute.toString(), in.getAttributeValue(i));
    }
    return element;
  }

  private static String prefixed(QName name) {
    return name.getPrefix().isEmpty()
        ? name.getLocalPart()
        : name.getPrefix() + ":" + name.getLocalPart();
  }

  public String name() {
    return name.getLocalPart();
  }

  /** The name after its namespace in braces, if it has one. */
  public String qualifiedName() {
    return name.toString();
  }

  /** A change of this list changes the element. */
  public List<XmlTree> children() {
    return children;
  }

  /** The descendants at a path such as {@code devices/disk}. */
  public List<XmlTree> all(String path) {
    List<XmlTree> found = List.of(this);
    for (String step : path.split("/", -1)) {
      List<XmlTree> next = new ArrayList<>();
      for (XmlTree parent : found) {
        for (XmlTree child : parent.children) {
          if (child.name().equals(step)) {
            next.add(child);
          }
        }
      }
      found = next;
    }
    return found;
  }

  public Optional<XmlTree> first(String path) {
    return all(path).stream().findFirst();
  }

  /** The text of the first descendant at a path, unless it is blank. */
  public Optional<String> text(String path) {
    return first(path).map(XmlTree::text).filter(value -> !value.isEmpty());
  }

  public String text() {
    return text.toString().strip();
  }

  public Optional<String> attribute(String attribute) {
    return Optional.ofNullable(attributes.get(attribute));
  }

  /** The first value of the attribute at a path, or an empty string. */
  public String attribute(String path, String attribute) {
    return attributes(path, attribute).stream().findFirst().orElse("");
  }

  /** A change of this map changes the element. */
  public Map<String, String> attributes() {
    return attributes;
  }

  /** The values of an attribute in all descendants at a path. */
  public List<String> attributes(String path, String attribute) {
    return all(path).stream().flatMap(element -> element.attribute(attribute).stream()).toList();
  }

  /** Formatted like the output of libvirt. */
  public String xml() {
    StringBuilder xml = new StringBuilder("<" + name());
    attributes.forEach((key, value) -> xml.append(" " + key + "='" + escaped(value) + "'"));
    if (children.isEmpty() && text().isEmpty()) {
      return xml + "/>\n";
    }
    xml.append('>').append(escaped(text())).append(children.isEmpty() ? "" : "\n");
    children.forEach(child -> xml.append(child.xml().indent(2)));
    return xml + "</" + name() + ">\n";
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("'", "&apos;")
        .replace("\n", "&#10;");
  }
}
