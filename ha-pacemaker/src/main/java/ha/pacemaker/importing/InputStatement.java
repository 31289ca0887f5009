package ha.pacemaker.importing;

import ha.model.SecretNames;
import ha.model.definition.SourcePosition;
import java.util.List;

/**
 * One statement of a configuration file that consists of lines of words.
 *
 * @param parent the enclosing blocks as the report names them; empty at the top level
 * @param words the keyword and its arguments; never empty
 */
record InputStatement(SourcePosition at, String parent, List<String> words) {
  InputStatement {
    words = List.copyOf(words);
  }

  String keyword() {
    return words.getFirst();
  }

  List<String> arguments() {
    return words.subList(1, words.size());
  }

  /** The first argument, or an empty string. */
  String value() {
    return words.size() < 2 ? "" : words.get(1);
  }

  /** The text for the report. It ends before the first word that may be a secret. */
  String shown() {
    int end = 1;
    while (end < words.size() && !precedesSecret(words.get(end - 1))) {
      end++;
    }
    String text = String.join(" ", words.subList(0, end)) + (end < words.size() ? " (hidden)" : "");
    return parent.isEmpty() ? text : parent + ": " + text;
  }

  private static boolean precedesSecret(String word) {
    return word.equals("key") || SecretNames.isSecret(word);
  }
}
