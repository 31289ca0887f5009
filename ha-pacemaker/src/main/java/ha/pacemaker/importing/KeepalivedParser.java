package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.List;

/** Builds blocks from the lines that {@link KeepalivedPreprocessor} has expanded. */
final class KeepalivedParser {
  private static final int MAX_DEPTH = 20;

  /** Limits how much of a block's own text is repeated for each statement in it. */
  private static final int MAX_PARENT_LENGTH = 200;

  private final InputStatements statements;
  private final List<KeepalivedBlock> open = new ArrayList<>();
  private final List<String> words = new ArrayList<>();

  KeepalivedParser(InputStatements statements, SourcePosition start) {
    this.statements = statements;
    open.add(new KeepalivedBlock(new InputStatement(start, "", List.of("")), new ArrayList<>()));
  }

  /** The line without its comment, which starts at {@code #} or {@code !} outside quotes. */
  static String withoutComment(String line) {
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '#' || c == '!') {
        return line.substring(0, i).strip();
      }
      if (c == '"' || c == '\'') {
        i = closingQuote(line, i);
      }
    }
    return line.strip();
  }

  /** The index of the closing quote, or the length of the line if there is none. */
  private static int closingQuote(String line, int opening) {
    int i = opening + 1;
    while (i < line.length() && line.charAt(i) != line.charAt(opening)) {
      i += line.charAt(i) == '\\' ? 2 : 1;
    }
    return Math.min(i, line.length());
  }

  void line(SourcePosition at, String line) {
    int i = 0;
    while (i < line.length()) {
      char c = line.charAt(i);
      if (c == '{') {
        openBlock(at);
      } else if (c == '}') {
        closeBlock(at);
      } else if (!Character.isWhitespace(c)) {
        i = word(at, line, i);
        continue;
      }
      i++;
    }
    endStatement(at);
  }

  /** Reads one word and returns the index after it. */
  private int word(SourcePosition at, String line, int start) {
    StringBuilder word = new StringBuilder();
    int i = start;
    for (; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '"' || c == '\'') {
        int end = closingQuote(line, i);
        if (end == line.length()) {
          throw new IllegalArgumentException(at + ": the quote is not closed in this line");
        }
        word.append(line, i + 1, end);
        i = end;
      } else if (line.startsWith("${", i) && line.indexOf('}', i) > 0) {
        // An undefined parameter stays in the text, and its braces are not a block.
        int end = line.indexOf('}', i);
        word.append(line, i, end + 1);
        i = end;
      } else if (c == '{' || c == '}' || Character.isWhitespace(c)) {
        break;
      } else {
        word.append(c);
      }
    }
    words.add(word.toString());
    return i;
  }

  private void endStatement(SourcePosition at) {
    if (!words.isEmpty()) {
      String parent = open.getLast().statement().shown();
      parent = parent.substring(0, Math.min(parent.length(), MAX_PARENT_LENGTH));
      InputStatement statement = statements.add(new InputStatement(at, parent, words));
      open.getLast().inside().add(new KeepalivedBlock(statement, new ArrayList<>()));
      words.clear();
    }
  }

  private void openBlock(SourcePosition at) {
    endStatement(at);
    if (open.getLast().inside().isEmpty()) {
      throw new IllegalArgumentException(at + ": there is no keyword before '{'");
    }
    if (open.size() > MAX_DEPTH) {
      throw new IllegalArgumentException(at + ": more than " + MAX_DEPTH + " nested blocks");
    }
    open.add(open.getLast().inside().getLast());
  }

  private void closeBlock(SourcePosition at) {
    endStatement(at);
    if (open.size() == 1) {
      throw new IllegalArgumentException(at + ": '}' has no matching '{'");
    }
    open.removeLast();
  }

  /** The block that holds the whole file. */
  KeepalivedBlock finish() {
    if (open.size() > 1) {
      throw new IllegalArgumentException(
          open.getLast().statement().at() + ": this block is not closed");
    }
    return open.getFirst();
  }
}
