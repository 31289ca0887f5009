package ha.cli;

import java.util.ArrayList;
import java.util.List;

/** The commands that come with {@code hactl}. */
public interface CommandCatalog {
  /** The command names, in the order in which the help lists them. */
  default List<String> names() {
    List<String> names = new ArrayList<>();
    for (HelpGroup group : groups()) {
      names.addAll(group.names());
    }
    return names;
  }

  /** The commands for one task. */
  record HelpGroup(String task, List<String> names) {}

  /** The help adds the commands of other modules to the last group. */
  List<HelpGroup> groups();

  /** Other names of a command. */
  List<String> aliases(String name);

  /**
   * Makes a command, for picocli.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  Object create(String name, Context context);
}
