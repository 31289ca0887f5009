package ha.agents.command;

/** A handle for a program whose output is being followed. Closing it stops the program. */
@FunctionalInterface
public interface Following extends AutoCloseable {
  /** For implementations that cannot follow output. */
  Following NONE =
      new Following() {
        @Override
        public boolean isRunning() {
          return false;
        }

        @Override
        public void close() {}
      };

  /** False while the program is waiting for its restart, so that its events are lost. */
  default boolean isRunning() {
    return true;
  }

  @Override
  void close();
}
