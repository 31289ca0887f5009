package ha.setup;

/**
 * A file that makes a machine a node.
 *
 * @param name below the directory of {@code had.yaml}
 */
public record SetupFile(String name, String content) {
  /** Never its content, which may be a secret. */
  @Override
  public String toString() {
    return name;
  }
}
