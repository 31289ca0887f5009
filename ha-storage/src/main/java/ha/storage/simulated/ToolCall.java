package ha.storage.simulated;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The command line and the standard input of a {@link SimulatedTool}. */
public record ToolCall(List<String> words, String input) {
  /** The options whose value can be the next word, by program. */
  private static final Map<String, Set<String>> WITH_VALUE =
      Map.of(
          SimulatedLvm.PROGRAM,
          Set.of("--config", "--name", "--addtag", "--deltag", "--activate"),
          "mkdir",
          Set.of("-m"),
          "xorrisofs",
          Set.of("-V", "-o"));

  public ToolCall {
    words = List.copyOf(words);
  }

  public String program() {
    return words.getFirst();
  }

  /** The first operand, such as {@code lvcreate}; empty if there is none. */
  public String verb() {
    return operands().stream().findFirst().orElse("");
  }

  public String last() {
    return words.getLast();
  }

  public boolean has(String word) {
    return words.contains(word);
  }

  /** The arguments that are neither options nor their values. */
  public List<String> operands() {
    return arguments().stream().filter(word -> !word.startsWith("-")).toList();
  }

  /** All values of an option. */
  public List<String> values(String option) {
    return arguments().stream()
        .filter(word -> word.startsWith(option + "="))
        .map(word -> word.substring(option.length() + 1))
        .toList();
  }

  /** The value of a required option. */
  public String value(String option) {
    return values(option).stream().findFirst().orElseThrow(this::unknown);
  }

  public String line() {
    return String.join(" ", words);
  }

  /** Unchecked, so that no step mistakes a gap in the simulation for a failed tool. */
  public UnsupportedOperationException unknown() {
    return new UnsupportedOperationException("the simulated host lacks the command: " + line());
  }

  private List<String> arguments() {
    Set<String> withValue = WITH_VALUE.getOrDefault(program(), Set.of());
    List<String> joined = new ArrayList<>();
    for (Iterator<String> rest = words.listIterator(1); rest.hasNext(); ) {
      String word = rest.next();
      joined.add(withValue.contains(word) ? word + "=" + rest.next() : word);
    }
    return joined;
  }
}
