package ha.cli.text;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;

/** A sequence of output lines for a terminal of a given width. */
public final class Page {
  private static final int USUAL_LENGTH = 64;

  private final Style style;
  private final int width;
  private final List<Line> lines = new ArrayList<>();

  /** An empty page. */
  public Page(Style style, int width) {
    this.style = style;
    this.width = width;
  }

  public int width() {
    return width;
  }

  /** Adds an empty line unless the page is empty or ends with one. */
  public Page gap() {
    if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
      lines.add(Line.EMPTY);
    }
    return this;
  }

  /** Adds a line, broken between words where it is too long. */
  public Page add(Line line) {
    return add("", "", line);
  }

  /** Adds plain text, broken between words where it is too long. */
  public Page add(String text) {
    return add(Line.of(text));
  }

  /** Adds plain text after {@code mark}, with its own line breaks and a hanging indent. */
  public Page add(Line mark, String text) {
    Line indent = Line.of(" ".repeat(mark.width()));
    Line start = mark;
    for (String line : text.stripTrailing().split("[\r\n]+", -1)) {
      add(start, indent, Line.of(line));
      start = indent;
    }
    return this;
  }

  /** Adds a dimmed remark. */
  public Page remark(String text) {
    return add(Line.of(Tone.FAINT, text));
  }

  /** Adds a labeled detail of the previous line, unless the text is empty. */
  public Page detail(String label, Line text) {
    return text.isEmpty()
        ? this
        : add(Line.of(Tone.FAINT, "  " + label + " ".repeat(10 - label.length())), text);
  }

  /** Adds a line with the prefix {@code first}. Continuation lines start with {@code rest}. */
  public Page add(String first, String rest, Line line) {
    return add(Line.of(first), Line.of(rest), line);
  }

  /** Adds a line with the prefix {@code first}, and a hanging indent. */
  public Page add(Line first, Line line) {
    return add(first, Line.of(" ".repeat(first.width())), line);
  }

  /** Adds a line with the prefix {@code first}. Continuation lines start with {@code rest}. */
  public Page add(Line first, Line rest, Line line) {
    Line start = first;
    for (Line part : line.wrapped(width - Math.max(first.width(), rest.width()))) {
      lines.add(start.plus(part));
      start = rest;
    }
    return this;
  }

  /** Adds text with its own line breaks, without wrapping. */
  public Page verbatim(String text) {
    text.lines().map(Line::of).forEach(lines::add);
    return this;
  }

  /** Adds a line as it is. */
  public Page exactly(Line line) {
    lines.add(line);
    return this;
  }

  /** Adds a section's heading after a gap. */
  public Page heading(String text) {
    return gap().add(Line.of(Tone.STRONG, text));
  }

  /** The page as text, with a newline after each line. */
  public String text() {
    StringBuilder text = new StringBuilder(lines.size() * USUAL_LENGTH);
    for (Line line : lines) {
      style.show(line, text);
      text.append('\n');
    }
    return text.toString();
  }

  /** Like {@link #text}, but encodes line by line to avoid a second copy of a long page. */
  public byte[] encoded(Charset encoding) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(lines.size() * USUAL_LENGTH);
    StringBuilder text = new StringBuilder();
    for (Line line : lines) {
      text.setLength(0);
      style.show(line, text);
      bytes.writeBytes(text.append('\n').toString().getBytes(encoding));
    }
    return bytes.toByteArray();
  }
}
