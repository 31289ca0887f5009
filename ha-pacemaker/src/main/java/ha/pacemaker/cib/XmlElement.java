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

/** An XML element with its attributes, children and position. Text content is not kept. */
final class XmlElement {
  /** The size limit in bytes. Thousands of resources on dozens of nodes need a tenth of it. */
  private static final int LARGEST = 512 << 20;

  private final String name;

  /** Name, value, name, value …; names that were read as XML are interned. */
  private String[] pairs;

  private List<XmlElement> children = List.of();
  private final String file;
  private final int line;
  private final int column;

  XmlElement(String name, String[] pairs, String file, int line, int column) {
    this.name = name;
    this.pairs = pairs;
    this.file = file;
    this.line = line;
    this.column = column;
  }

  XmlElement(String name, SourcePosition at) {
    this(name, new String[0], at.file(), at.line(), at.column());
  }

  /** Adds or replaces an attribute. */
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
   * Reads XML or crm shell syntax. Document types and entities are refused.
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

  /** Visits the name and value of each attribute, in document order. */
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
    List<XmlElement> found = List.of(); // most results are empty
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

  /** The elements in a configuration section. Call this on the root. */
  List<XmlElement> configured(String section) {
    return all("configuration").stream().flatMap(one -> one.inside(section).stream()).toList();
  }

  /** Visits this element and all its descendants, in document order. */
  void walk(Consumer<XmlElement> each) {
    each.accept(this);
    for (XmlElement child : children) {
      child.walk(each);
    }
  }
}
