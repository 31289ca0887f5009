package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Translates the YAML parser's errors into messages for users. */
final class SyntaxErrors {
  /** A fragment of a parser message, with its explanation and fix. The first match is used. */
  private record Meaning(String sign, String message, String expected, String fix) {}

  private static final List<Meaning> MEANINGS =
      List.of(
          new Meaning(
              "'\\t(tab)'",
              "YAML does not allow a tab here",
              "spaces for indentation",
              "replace each tab with two spaces"),
          new Meaning(
              "undefined alias",
              "this alias refers to an anchor that is not defined above it",
              "an anchor &NAME before its alias *NAME",
              "define the anchor, or quote the text if it starts with a literal *"),
          new Meaning(
              "mapping values are not allowed here",
              "an unquoted value contains a colon followed by a space",
              "one 'key: value' pair per line",
              "quote the value, or correct the indentation"),
          new Meaning(
              "could not find expected ':'",
              "this line is not a 'key: value' pair and does not continue the previous value",
              "key: value",
              "add the missing colon, or correct the indentation"),
          new Meaning(
              "expected ',' or '}'",
              "a mapping in braces is not closed here",
              "a comma or }",
              "add the missing comma or brace"),
          new Meaning(
              "expected ',' or ']'",
              "a list in brackets is not closed here",
              "a comma or ]",
              "add the missing comma or bracket"),
          new Meaning(
              "expected <block end>",
              "the indentation of this line does not match the lines around it",
              "the same indentation for all keys of one mapping",
              "align it with the lines above"),
          new Meaning(
              "unexpected end of stream",
              "a quoted string is not closed",
              "a closing quote",
              "add the missing quote"),
          new Meaning(
              "cannot start any token",
              "a value cannot start with this character",
              "quotes around a value that starts with @, ` or %",
              "quote the value"));

  private SyntaxErrors() {}

  static void report(String file, String text, YamlEngineException e, Findings findings) {
    switch (e) {
      case ReaderException reader ->
          findings.error(
              FindingCode.CONFIG_SYNTAX,
              position(file, text, reader.getPosition()),
              String.format(
                  Locale.ROOT, "character U+%04X is not allowed in YAML", reader.getCodePoint()),
              "printable text",
              "remove it, or write it as an escape sequence inside double quotes");
      case MarkedYamlEngineException marked -> marked(file, text, marked, findings);
      case BoundedParser.OutOfBounds bounds ->
          findings.error(
              bounds.code,
              position(file, bounds.event.getStartMark()),
              oneLine(bounds.getMessage()),
              bounds.expected,
              bounds.fix);
      default ->
          findings.error(
              FindingCode.CONFIG_SYNTAX,
              new SourcePosition(file, 1, 1),
              "invalid YAML: " + oneLine(e.getMessage()),
              "",
              "");
    }
  }

  /** The position of the character at this index. */
  private static SourcePosition position(String file, String text, int index) {
    String before = text.substring(0, Math.clamp(index, 0, text.length()));
    int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
    return new SourcePosition(
        file, line, 1 + before.codePointCount(before.lastIndexOf('\n') + 1, before.length()));
  }

  static SourcePosition position(String file, Optional<Mark> mark) {
    return mark.map(m -> new SourcePosition(file, m.getLine() + 1, m.getColumn() + 1))
        .orElse(new SourcePosition(file, 1, 1));
  }

  private static void marked(
      String file, String text, MarkedYamlEngineException e, Findings findings) {
    String said = e.getProblem() == null ? "" : e.getProblem();
    Optional<Mark> mark = e.getProblemMark().or(e::getContextMark);
    SourcePosition where = position(file, mark);
    if (holdsLookAlike(file, text, where.line(), findings)
        || lacksSpace(file, text, where.line(), findings)) {
      return;
    }
    String sign = said.toLowerCase(Locale.ROOT);
    Meaning meaning =
        MEANINGS.stream()
            .filter(known -> sign.contains(known.sign()))
            .findFirst()
            .orElse(new Meaning("", "invalid YAML: " + oneLine(said), "", ""));
    String since =
        e.getContextMark()
            .filter(m -> m.getLine() + 1 < where.line())
            .map(m -> " (in the element that starts on line " + (m.getLine() + 1) + ")")
            .orElse("");
    findings.error(
        FindingCode.CONFIG_SYNTAX,
        where,
        meaning.message() + since,
        meaning.expected(),
        meaning.fix());
  }

  /** Also searches the previous line, because the parser can report the error one line late. */
  private static boolean holdsLookAlike(String file, String text, int line, Findings findings) {
    List<String> lines = text.lines().limit(line).toList();
    for (int i = Math.max(1, line - 1); i <= lines.size(); i++) {
      Optional<ConfusableCharacter> found = ConfusableCharacter.inLine(lines.get(i - 1));
      if (found.isPresent()) {
        ConfusableCharacter one = found.get();
        SourcePosition where = new SourcePosition(file, i, one.index() + 1);
        findings.error(
            FindingCode.CONFIG_LOOKALIKE_CHARACTER,
            where,
            one.message(),
            one.expected(),
            one.fix());
        return true;
      }
    }
    return false;
  }

  /** Reports an error and returns true if this or the previous line has {@code key:value}. */
  private static boolean lacksSpace(String file, String text, int line, Findings findings) {
    List<String> lines = text.lines().limit(line).toList();
    for (int i = lines.size(); i > Math.max(0, line - 2); i--) {
      String written = lines.get(i - 1);
      String entry = written.strip().replaceFirst("^- +", "");
      int column = written.indexOf(entry) + 1;
      if (MissingSpace.told(entry, new SourcePosition(file, i, column), findings)) {
        return true;
      }
    }
    return false;
  }

  private static String oneLine(@Nullable String message) {
    return message == null ? "no reason given" : message.lines().findFirst().orElse("").strip();
  }
}
