package ha.pacemaker.cib;

import ha.model.system.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Builds a tree of {@link XmlElement} with the JDK's parser. Document types are refused, so a file
 * cannot declare entities or refer to other files. Text content and namespaces are ignored.
 */
final class XmlReader extends DefaultHandler {
  private static final int MAX_DEPTH = 100;

  /** No CIB has a tenth as many different names. */
  private static final int MAX_NAMES = 4096;

  private final String file;
  private final byte[] xml;
  private final String text;
  private final StartTagCursor cursor;
  private final Map<String, String> localNames = new HashMap<>();
  private final Deque<XmlElement> open = new ArrayDeque<>();

  /** The white space at the start, which the parser would refuse before an XML declaration. */
  private final String indent;

  private XmlReader(String file, byte[] xml) {
    this.file = file;
    this.xml = xml;
    this.text = TextFile.readAny(xml);
    this.indent = new String(xml, 0, leadingSpace(xml), StandardCharsets.US_ASCII);
    this.cursor = new StartTagCursor(text);
  }

  /**
   * Returns the root element.
   *
   * @throws IllegalArgumentException with file, line and column if the document is not well-formed
   *     or too deep
   */
  static XmlElement read(String file, byte[] xml) {
    return new XmlReader(file, xml).root();
  }

  private static int leadingSpace(byte[] xml) {
    int length = 0;
    while (length < xml.length && Character.isWhitespace(xml[length])) {
      length++;
    }
    return length;
  }

  private static SAXParser newParser() {
    try {
      SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      SAXParser parser = factory.newSAXParser();
      parser.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
      parser.setProperty("http://apache.org/xml/properties/locale", Locale.ROOT);
      parser.setProperty("jdk.xml.maxElementDepth", String.valueOf(MAX_DEPTH));
      parser.setProperty("jdk.xml.elementAttributeLimit", String.valueOf(MAX_NAMES));
      // Without a document type, these limits would only count escaped characters such as quotes.
      parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
      parser.setProperty("jdk.xml.totalEntitySizeLimit", "0");
      return parser;
    } catch (ParserConfigurationException | SAXException e) {
      throw new IllegalStateException("cannot configure the JDK's XML parser", e);
    }
  }

  private XmlElement root() {
    if (text.isBlank()) {
      throw new IllegalArgumentException(file + ": the file contains no XML element");
    }
    XmlElement document = new XmlElement("", new String[0], file, 1, 1);
    open.push(document);
    try {
      newParser()
          .parse(
              new ByteArrayInputStream(xml, indent.length(), xml.length - indent.length()), this);
    } catch (SAXException | IOException e) {
      throw syntaxError(e);
    }
    return document.children().getFirst();
  }

  @Override
  public void startElement(String uri, String localName, String qName, Attributes attributes) {
    cursor.advance();
    String[] pairs = new String[2 * attributes.getLength()];
    int count = 0;
    for (int i = 0; i < attributes.getLength(); i++) {
      String name = attributes.getQName(i);
      if (!name.equals("xmlns") && !name.startsWith("xmlns:")) {
        pairs[count++] = withoutPrefix(name);
        pairs[count++] = attributes.getValue(i);
      }
    }
    String[] used = count == pairs.length ? pairs : Arrays.copyOf(pairs, count);
    var element = new XmlElement(withoutPrefix(qName), used, file, cursor.line(), cursor.column());
    open.push(open.getFirst().add(element));
  }

  @Override
  public void endElement(String uri, String localName, String qName) {
    open.pop();
  }

  private String withoutPrefix(String name) {
    if (localNames.size() > MAX_NAMES) {
      throw unreadable("the file has too many different element and attribute names");
    }
    return localNames.computeIfAbsent(name, n -> n.substring(n.indexOf(':') + 1).intern());
  }

  private IllegalArgumentException syntaxError(Exception cause) {
    cursor.advance();
    if (cursor.isAt("<!DOCTYPE")) {
      return unreadable("a DOCTYPE declaration is not allowed");
    }
    String reason = advice(cause) + cause.getMessage();
    int skippedLines = (int) (indent + "<").lines().count() - 1;
    return cause instanceof SAXParseException at && at.getLineNumber() > 0
        ? unreadable(skippedLines + at.getLineNumber(), at.getColumnNumber(), reason)
        : unreadable(reason);
  }

  /** The parser's own messages do not explain the common mistakes in copying a file. */
  private String advice(Exception error) {
    if (error instanceof IOException || error.getCause() instanceof IOException) {
      return "save the file as UTF-8, and correct the encoding in its XML declaration: ";
    } else if (!text.stripLeading().startsWith("<")) {
      return "remove the text before the XML, such as a shell prompt: ";
    }
    for (XmlElement root : open.getLast().children()) {
      if (open.contains(root) && !text.contains("</" + root.name())) {
        return "the file may be incomplete, because </" + root.name() + "> is missing: ";
      }
    }
    return "";
  }

  private IllegalArgumentException unreadable(String reason) {
    return unreadable(cursor.line(), cursor.column(), reason);
  }

  private IllegalArgumentException unreadable(int line, int column, String reason) {
    return new IllegalArgumentException(
        file + ":" + line + ":" + column + ": not readable as XML: " + reason);
  }
}
