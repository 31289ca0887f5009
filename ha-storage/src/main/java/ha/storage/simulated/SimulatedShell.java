package ha.storage.simulated;

import ha.host.domain.ReplacedFiles;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The few scripts that the drivers and steps pass to {@code sh -c}. */
public final class SimulatedShell implements SimulatedTool {
  /** The ID of the process that has a file or device open, by its path. */
  public final SortedMap<String, Integer> openFiles = new TreeMap<>();

  /** The disk files that their guest does not have open. */
  public final Set<String> replacedFiles = new TreeSet<>();

  private final SimulatedTool programs;

  SimulatedShell(SimulatedTool programs) {
    this.programs = programs;
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    List<String> words = call.words();
    String script = call.verb();
    if (script.equals("printf %s \"$0\" | \"$@\"")) {
      return programs.run(new ToolCall(words.subList(4, words.size()), words.get(3)));
    } else if (script.equals(ReplacedFiles.SCRIPT)) {
      return words.stream()
          .filter(replacedFiles::contains)
          .map(path -> path + "\n")
          .collect(Collectors.joining());
    } else if (script.matches("find /proc/.* -lname '/dev/drbd\\*' -printf .*")) {
      return openFiles.keySet().stream()
          .filter(path -> path.startsWith("/dev/drbd"))
          .map(path -> path + "\n")
          .collect(Collectors.joining());
    } else if (script.matches("find /proc/.* -lname \"\\$1\" .* -print -quit")) {
      return openFiles.entrySet().stream()
          .filter(open -> (open.getKey() + "/").startsWith(call.last() + "/"))
          .map(open -> "/proc/" + open.getValue() + "/fd/3\n")
          .findFirst()
          .orElse("");
    }
    throw call.unknown();
  }
}
