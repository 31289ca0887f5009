package ha.model.xml;

/** XML that is malformed, or is not the expected document. */
public final class InvalidXmlException extends IllegalArgumentException {
  private final int line;

  public InvalidXmlException(int line, String problem) {
    super(line > 0 ? "line " + line + ": " + problem : problem);
    this.line = line;
  }

  /** Counted from the first line with text; 0 if unknown. */
  public int line() {
    return line;
  }
}
