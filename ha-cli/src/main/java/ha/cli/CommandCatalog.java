package ha.cli;

import java.util.List;

/** The commands that come with {@code hactl}. */
public interface CommandCatalog {
  /** The command names, in the order in which the help lists them. */
  List<String> names();

  /** Other names of a command. */
  List<String> aliases(String name);

  /**
   * Makes a command, for picocli.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  Object create(String name, Context context);
}
