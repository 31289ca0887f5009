package ha.model.xml;

import java.util.List;

/** Replaces an element of well-formed domain XML, and keeps the comments and the layout. */
public record DomainText(String text) {
  /** Only a child of the root is replaced. The text stays as it is if there is none. */
  public DomainText replacing(String name, String element) {
    int depth = 0;
    int start = 0;
    for (int at = text.indexOf('<'); at >= 0; at = text.indexOf('<', end(at))) {
      String tag = text.substring(at + 1, end(at) - 1);
      if (tag.startsWith("/")) {
        depth--;
        if (depth == 1 && tag.substring(1).strip().equals(name)) {
          return new DomainText(text.substring(0, start) + element + text.substring(end(at)));
        }
      } else if (!tag.startsWith("!") && !tag.startsWith("?") && !tag.endsWith("/")) {
        start = depth == 1 ? at : start;
        depth++;
      }
    }
    return this;
  }

  /** The index after the tag, comment or other markup that starts here. */
  private int end(int start) {
    for (List<String> marks :
        List.of(List.of("<!--", "-->"), List.of("<![CDATA[", "]]>"), List.of("<?", "?>"))) {
      if (text.startsWith(marks.getFirst(), start)) {
        return after(marks.getLast(), start + marks.getFirst().length());
      }
    }
    int at = start;
    while (at < text.length() && text.charAt(at) != '>') {
      char next = text.charAt(at);
      at = next == '"' || next == '\'' ? after(String.valueOf(next), at + 1) : at + 1;
    }
    return after(">", at);
  }

  private int after(String mark, int from) {
    int index = text.indexOf(mark, from);
    if (index < 0) {
      throw new IllegalArgumentException("the XML lacks a closing " + mark);
    }
    return index + mark.length();
  }
}
