package ha.model.definition;

/**
 * The location of a definition: the file name as given, and the 1-based line and column. {@link
 * #NONE} is used if there is no source file.
 */
public record SourcePosition(String file, int line, int column) {
  public static final SourcePosition NONE = new SourcePosition("", 0, 0);

  @Override
  public String toString() {
    return line == 0 ? file : file + ":" + line + ":" + column;
  }
}
