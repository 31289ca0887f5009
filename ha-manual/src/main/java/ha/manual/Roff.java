package ha.manual;

import java.util.List;
import java.util.Locale;

/**
 * A manual page in the language of man(7), as groff and mandoc read it.
 *
 * <p>Text may hold {@code `code`} and {@code [words](link)}, as in the tables of keys.
 */
final class Roff {
  private static final int LONGEST_LINE = 78;

  private final StringBuilder page = new StringBuilder();

  /**
   * Begins a page.
   *
   * @param date of the page, as 2026-01-31
   */
  Roff(String name, int section, String date, String summary) {
    String title = plain(name.toUpperCase(Locale.ROOT));
    line(".TH \"%s\" %d \"%s\" \"ha\"".formatted(title, section, date));
    line(".ad l"); // Disable justification and hyphenation.
    line(".nh");
    section("NAME");
    filled(plain(name) + " \\- " + plain(summary));
  }

  /** Sets text in backticks in bold, and removes link targets. */
  private static String marked(String text) {
    return plain(text.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1"))
        // A very long word, such as an SSH key, needs a point at which the line can break.
        .replaceAll("\\w{40}(?=\\w)", "$0\\\\:")
        .replaceAll("`([^`]*)`", "\\\\fB$1\\\\fR");
  }

  /** Escapes the characters that roff would treat as quotes, hyphens or commands. */
  private static String plain(String text) {
    StringBuilder safe = new StringBuilder();
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '\\' -> safe.append("\\(rs");
            case '-' -> safe.append("\\-");
            case '\'' -> safe.append("\\(aq");
            case '"' -> safe.append("\\(dq");
            case '^' -> safe.append("\\(ha");
            case '~' -> safe.append("\\(ti");
            default -> {
              if (c < 128) {
                safe.appendCodePoint(c);
              } else {
                safe.append("\\[u%04X]".formatted(c));
              }
            }
          }
        });
    return safe.toString();
  }

  private void line(String line) {
    page.append(line).append('\n');
  }

  /** Starts a paragraph, unless a heading has just started one. */
  private void beginParagraph() {
    if (!page.substring(page.lastIndexOf("\n", page.length() - 2) + 1).startsWith(".S")) {
      line(".PP");
    }
  }

  private void filled(String text) {
    StringBuilder line = new StringBuilder();
    for (String word : text.strip().split("\\s+")) {
      if (!line.isEmpty() && line.length() + word.length() >= LONGEST_LINE) {
        line(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? word.startsWith(".") ? "\\&" : "" : " ").append(word);
    }
    line(line.toString());
  }

  Roff section(String heading) {
    line(".SH " + quoted(heading));
    return this;
  }

  Roff part(String heading) {
    line(".SS " + quoted(heading));
    return this;
  }

  private static String quoted(String heading) {
    return '"' + plain(heading) + '"';
  }

  Roff paragraph(String text) {
    beginParagraph();
    filled(marked(text));
    return this;
  }

  /** A term, such as an option or a key, with its description. */
  Roff item(String term, String meaning) {
    line(".TP");
    line(marked(term));
    filled(marked(meaning));
    return this;
  }

  /** A command and what may follow it. */
  Roff synopsis(String command, String usage) {
    line(".HP");
    filled("\\fB" + plain(command) + "\\fR " + plain(usage));
    return this;
  }

  /** The last section: other pages, as {@code had(8)}. */
  Roff seeAlso(String... pages) {
    section("SEE ALSO");
    filled(plain(String.join(", ", pages)).replaceAll("([^ ]+)(\\([0-9]\\))", "\\\\fB$1\\\\fR$2"));
    return this;
  }

  /** A verbatim code block. */
  Roff code(List<String> lines) {
    beginParagraph();
    line(".RS 4");
    line(".nf");
    lines.forEach(line -> line("\\&" + plain(line)));
    line(".fi");
    line(".RE");
    return this;
  }

  /**
   * Converts line-based markup: {@code # HEADING}, {@code TERM | MEANING}, code after two spaces,
   * and paragraphs of one line.
   */
  Roff lines(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      int from = i;
      if (line.startsWith("  ")) {
        while (i + 1 < lines.size() && lines.get(i + 1).startsWith("  ")) {
          i++;
        }
        code(lines.subList(from, i + 1).stream().map(l -> l.substring(2)).toList());
      } else if (line.startsWith("# ")) {
        section(line.substring(2));
      } else if (line.contains(" | ")) {
        int bar = line.indexOf(" | ");
        item("`" + line.substring(0, bar) + "`", line.substring(bar + 3));
      } else if (!line.isEmpty()) {
        paragraph(line);
      }
    }
    return this;
  }

  @Override
  public String toString() {
    return page.toString();
  }
}
