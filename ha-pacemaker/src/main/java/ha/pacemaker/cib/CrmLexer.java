package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import ha.pacemaker.cib.CrmWords.Word;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits the text of crm shell into commands and words. A backslash at the end of a line continues
 * the command, and a line that starts with {@code #} is a comment.
 *
 * <p>{@code crm configure show} prints backslashes unchanged and adds one only before a double
 * quote. When crm shell reads a file, it also treats two backslashes as one. This class follows the
 * printed form, and records the places where the two differ.
 */
final class CrmLexer {
  private final String file;
  private final List<CrmWords> commands = new ArrayList<>();
  private final List<IgnoredPart> ambiguities = new ArrayList<>();
  private final List<Word> words = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private SourcePosition wordStart = SourcePosition.NONE;
  private boolean inWord;
  private char quote;

  private CrmLexer(String file) {
    this.file = file;
  }

  /**
   * Reads a whole text.
   *
   * @throws IllegalArgumentException with the position, if a quote is not closed
   */
  static CrmLexer read(String file, String text) {
    CrmLexer lexer = new CrmLexer(file);
    List<String> lines = text.lines().toList();
    int next = 0;
    while (next < lines.size()) {
      String line = lines.get(next).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        next++;
        continue;
      }
      int end = next;
      while (end + 1 < lines.size() && (lines.get(end).isBlank() || isContinued(lines.get(end)))) {
        end++;
      }
      lexer.command(next + 1, lines.subList(next, end + 1));
      next = end + 1;
    }
    return lexer;
  }

  List<CrmWords> commands() {
    return commands;
  }

  List<IgnoredPart> ambiguities() {
    return ambiguities;
  }

  private static boolean isContinued(String line) {
    return line.stripTrailing().endsWith("\\");
  }

  private static String withoutContinuation(String line) {
    return isContinued(line) ? line.substring(0, line.lastIndexOf('\\')) : line;
  }

  private void command(int firstLine, List<String> written) {
    List<String> lines = written.stream().map(CrmLexer::withoutContinuation).toList();
    if (lines.getFirst().matches("\\s*xml(\\s.*)?")) {
      SourcePosition at = new SourcePosition(file, firstLine, 1);
      words.add(new Word("xml", at));
      words.add(new Word(String.join("\n", lines).replaceFirst("xml", "   "), at));
    } else {
      for (int i = 0; i < lines.size(); i++) {
        line(firstLine + i, lines.get(i));
      }
      if (quote != 0) {
        throw new IllegalArgumentException(wordStart + ": the quote is not closed in this line");
      }
      endWord();
    }
    if (!words.isEmpty()) {
      commands.add(new CrmWords(words));
      words.clear();
    }
  }

  private void line(int number, String line) {
    // Inside quotes, crm shell drops the indentation of a continuation line.
    int i = quote == 0 ? 0 : line.length() - line.stripLeading().length();
    while (i < line.length()) {
      char c = line.charAt(i++);
      if (quote == 0 && Character.isWhitespace(c)) {
        endWord();
        continue;
      }
      if (!inWord) {
        inWord = true;
        wordStart = new SourcePosition(file, number, i);
      }
      if (quote != 0 && c == quote) {
        quote = 0;
      } else if (quote == 0 && (c == '"' || c == '\'')) {
        quote = c;
      } else if (c == '\\' && quote != '\'' && i < line.length()) {
        i += backslash(line.charAt(i));
      } else {
        word.append(c);
      }
    }
  }

  /** Handles a backslash before {@code next}, and returns 1 if that character is consumed too. */
  private int backslash(char next) {
    if (quote == 0) {
      ambiguous("a backslash outside quotes is removed, as crm shell does");
    } else if (next == '\\') {
      ambiguous(
          "two consecutive backslashes inside quotes are both kept, because 'crm configure show'"
              + " prints them that way");
    }
    boolean escapes = quote == 0 || next == '"';
    word.append(escapes ? next : '\\');
    return escapes ? 1 : 0;
  }

  private void ambiguous(String text) {
    ambiguities.add(new IgnoredPart(wordStart, text));
  }

  private void endWord() {
    if (inWord) {
      words.add(new Word(word.toString(), wordStart));
      word.setLength(0);
      inWord = false;
    }
  }
}
