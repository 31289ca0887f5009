package ha.agents.command;

/** A handle for a program whose output is being followed. Closing it stops the program. */
@FunctionalInterface
public interface Following extends AutoCloseable {
  /** For implementations that cannot follow output. */
  Following NONE = () -> {};

  @Override
  void close();
}
