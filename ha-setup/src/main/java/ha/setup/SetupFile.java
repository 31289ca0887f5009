package ha.setup;

/**
 * A file that the setup installs on a node.
 *
 * @param name the path relative to the directory of {@code had.yaml}
 */
public record SetupFile(String name, String content) {
  /** Omits the content, which may be secret. */
  @Override
  public String toString() {
    return name;
  }
}
