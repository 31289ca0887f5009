package ha.vm;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a domain's XML that can be changed and written. Names include their prefixes. */
final class DomainElement {
  private static final int MAX_DEPTH = 50;

  final String name;
  final Map<String, String> attributes = new LinkedHashMap<>();
  final List<DomainElement> children = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();

  private DomainElement(String name) {
    this.name = name;
  }

  /** The root element. Throws IllegalArgumentException for invalid XML. */
  static DomainElement parse(String xml) {
    TreeHandler tree = new TreeHandler();
    try {
      SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      factory.newSAXParser().parse(new InputSource(new StringReader(xml.strip())), tree);
      return tree.open.getFirst().children.getFirst();
    } catch (SAXParseException e) {
      throw new IllegalArgumentException("line " + e.getLineNumber() + ": " + e.getMessage(), e);
    } catch (SAXException | IOException | ParserConfigurationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static final class TreeHandler extends DefaultHandler {
    final Deque<DomainElement> open = new ArrayDeque<>(List.of(new DomainElement("")));

    @Override
    public void startElement(String uri, String local, String name, Attributes attributes)
        throws SAXException {
      if (open.size() > MAX_DEPTH) {
        throw new SAXException("the elements are nested too deeply");
      }
      DomainElement element = new DomainElement(name);
      for (int i = 0; i < attributes.getLength(); i++) {
        element.attributes.put(attributes.getQName(i), attributes.getValue(i));
      }
      open.getLast().children.add(element);
      open.addLast(element);
    }

    @Override
    public void endElement(String uri, String local, String name) {
      open.removeLast();
    }

    @Override
    public void characters(char[] characters, int start, int length) {
      open.getLast().text.append(characters, start, length);
    }
  }

  /** The descendants at a path such as {@code devices/disk}. */
  Stream<DomainElement> all(String path) {
    Stream<DomainElement> found = Stream.of(this);
    for (String step : path.split("/", -1)) {
      found = found.flatMap(parent -> parent.children.stream()).filter(e -> e.name.equals(step));
    }
    return found;
  }

  /** The first value of the attribute at that path, or an empty string. */
  String attribute(String path, String attribute) {
    return all(path)
        .flatMap(e -> Stream.ofNullable(e.attributes.get(attribute)))
        .findFirst()
        .orElse("");
  }

  String text(String path) {
    return all(path).findFirst().map(DomainElement::text).orElse("");
  }

  String text() {
    return text.toString().strip();
  }

  /** Formatted like the output of libvirt. */
  String xml() {
    StringBuilder xml = new StringBuilder("<" + name);
    attributes.forEach((key, value) -> xml.append(" " + key + "='" + escaped(value) + "'"));
    if (children.isEmpty() && text().isEmpty()) {
      return xml + "/>\n";
    }
    xml.append('>').append(escaped(text())).append(children.isEmpty() ? "" : "\n");
    children.forEach(child -> xml.append(child.xml().indent(2)));
    return xml + "</" + name + ">\n";
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("'", "&apos;")
        .replace("\n", "&#10;");
  }
}
