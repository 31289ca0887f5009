package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import ha.model.system.TextFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An element with its attributes, children and position; text is of no interest here. */
final class XmlElement {
  /** Largest document, in bytes: some thousand resources on some dozen nodes take a tenth. */
  private static final int LARGEST = 512 << 20;

  private final String name;

  /** Name, value, name, value …; names that were read as XML are interned. */
  private String[] pairs;

  private List<XmlElement> children = List.of();
  private final String file;
  private final int line;
  private final int column;

  /** Without children as yet. */
  XmlElement(String name, String[] pairs, String file, int line, int column) {
    this.name = name;
    this.pairs = pairs;
    this.file = file;
    this.line = line;
    this.column = column;
  }

  /** Without attributes as yet. */
  XmlElement(String name, SourcePosition at) {
    this(name, new String[0], at.file(), at.line(), at.column());
  }

  /** Gives it an attribute, or another value for one that it has. */
  XmlElement set(String attribute, String value) {
    int at = 0;
    while (at < pairs.length && !pairs[at].equals(attribute)) {
      at += 2;
    }
    pairs = Arrays.copyOf(pairs, Math.max(pairs.length, at + 2));
    pairs[at] = attribute;
    pairs[at + 1] = value;
    return this;
  }

  /** Adds a child, and returns that. */
  XmlElement add(XmlElement child) {
    if (children.isEmpty()) {
      children = new ArrayList<>(4);
    }
    children.add(child);
    return child;
  }

  /**
   * Reads a document, or the same in the words of crm shell. Document types and entities are
   * refused.
   *
   * @throws IllegalArgumentException with file, line and column if the document is not well-formed,
   *     too deep or too large
   */
  static XmlElement parse(String file, byte[] xml) {
    return parse(file, xml, LARGEST);
  }

  static XmlElement parse(String file, byte[] xml, int largest) {
    if (xml.length > largest) {
      throw new IllegalArgumentException(
          file + ": larger than " + largest + " bytes, the maximum for a CIB");
    }
    return FileFormat.of(xml).equals(Optional.of(FileFormat.CRM_SHELL))
        ? CrmText.read(file, TextFile.readAny(xml))
        : XmlReader.read(file, xml);
  }

  String name() {
    return name;
  }

  List<XmlElement> children() {
    return children;
  }

  SourcePosition position() {
    return new SourcePosition(file, line, column);
  }

  /** The attributes, in the order written. */
  Map<String, String> attributes() {
    Map<String, String> attributes = LinkedHashMap.newLinkedHashMap(pairs.length / 2);
    forEach(attributes::put);
    return attributes;
  }

  /** Hands on name and value of each attribute, in the order written. */
  void forEach(BiConsumer<String, String> attribute) {
    for (int i = 0; i < pairs.length; i += 2) {
      attribute.accept(pairs[i], pairs[i + 1]);
    }
  }

  /** The attribute's value; null if there is none. */
  @Nullable String value(String attribute) {
    int hash = attribute.hashCode();
    for (int i = 0; i < pairs.length; i += 2) {
      String there = pairs[i];
      if (there.hashCode() == hash && there.equals(attribute)) {
        return pairs[i + 1];
      }
    }
    return null;
  }

  Optional<String> attribute(String attribute) {
    return Optional.ofNullable(value(attribute));
  }

  String attribute(String attribute, String otherwise) {
    String value = value(attribute);
    return value == null ? otherwise : value;
  }

  /** The attribute, which must be there. */
  String required(String attribute) {
    String value = value(attribute);
    if (value == null) {
      throw new IllegalArgumentException(
          position() + ": <" + name + "> has no attribute '" + attribute + "'");
    }
    return value;
  }

  String id() {
    return attribute("id", name);
  }

  /** The children of this name. */
  List<XmlElement> all(String child) {
    List<XmlElement> found = List.of(); // as most are
    for (int i = 0; i < children.size(); i++) {
      XmlElement c = children.get(i);
      if (c.name.equals(child)) {
        found = found.isEmpty() ? new ArrayList<>(children.size() - i) : found;
        found.add(c);
      }
    }
    return found;
  }

  /** The first child of this name. */
  Optional<XmlElement> first(String child) {
    for (int i = 0; i < children.size(); i++) {
      XmlElement c = children.get(i);
      if (c.name.equals(child)) {
        return Optional.of(c);
      }
    }
    return Optional.empty();
  }

  /** The children of the first child of this name. */
  List<XmlElement> inside(String child) {
    return first(child).map(XmlElement::children).orElse(List.of());
  }

  /** Of the root: what is in that section of the configuration. */
  List<XmlElement> configured(String section) {
    return all("configuration").stream().flatMap(one -> one.inside(section).stream()).toList();
  }

  /** Hands on itself and everything in it, in the order written. */
  void walk(Consumer<XmlElement> each) {
    each.accept(this);
    for (XmlElement child : children) {
      child.walk(each);
    }
  }
}
